import { writeFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { expect, it, vi } from 'vitest';
import { runCli, workInEmptyFolder } from '../../../cli/testing/run-here.ts';
import { indexTopology } from '../../../design/graph/topology-index.ts';
import { shownAddresses } from '../../../design/model/schema/views.ts';
import { writeDocument } from '../../../design/persistence/write-document.ts';
import {
  canShowComponents,
  offeredPanelViews,
  viewIdOf,
} from '../../../picture/mermaid/short-view.ts';
import { ordinaryDesign } from '../../../testing/generators/ordinary-design.ts';
import {
  drawMermaidView,
  mermaidTextOf,
  mermaidToCopy,
  mermaidWork,
} from '../../platform/drawing/mermaid-panel-state.ts';
import { createDocumentStore } from '../../store/document-store.ts';
import { createPreferencesStore } from '../../store/preferences-store.ts';
import { createSessionStore } from '../../store/session-store.ts';

workInEmptyFolder();

// The panel's state listens to the window.
vi.stubGlobal('removeEventListener', () => undefined);

const options = fc.record({
  mermaidComponents: fc.boolean(),
  mermaidAddresses: fc.constantFrom(...shownAddresses),
  mermaidTitle: fc.boolean(),
});
const directions = fc.constantFrom(undefined, 'LR', 'TD');
const addressFlags = { none: '--no-addresses', api: '', all: '--addresses' };

it('shows and copies the text of Export and of `render`, also with `--design`', () =>
  fc.assert(
    fc.property(ordinaryDesign, options, directions, async (design, chosen, direction) => {
      writeFileSync('design.json', writeDocument(design));
      const index = indexTopology(design);
      for (const view of offeredPanelViews(index)) {
        const stored = JSON.stringify({
          ...chosen,
          mermaidDirections: { [viewIdOf(view)]: direction },
        });
        const preferences = createPreferencesStore({ read: () => stored, write: () => undefined });
        const workspace = {
          document: createDocumentStore('one', design),
          session: createSessionStore(),
          preferences,
          openDesign: () => undefined,
        };
        mermaidWork.setState({ one: { view } });
        const shown = mermaidTextOf(drawMermaidView(index, view, 'en', preferences.getState()));
        expect(mermaidToCopy(workspace, 'panel')).toBe(shown);
        expect(mermaidToCopy(workspace, 'design')).toBe(shown);

        const command = [
          `render design.json --view ${view}`,
          canShowComponents(view) &&
            `--detail ${chosen.mermaidComponents ? 'components' : 'roles'}`,
          addressFlags[chosen.mermaidAddresses],
          !chosen.mermaidTitle && '--no-title',
          direction && view !== 'zones' && `--direction ${direction}`,
        ]
          .filter(Boolean)
          .join(' ');
        expect((await runCli(command)).out).toBe(`${shown}\n`);
        const { out } = await runCli(`${command} --design`);
        expect(out.replaceAll(/^%% quorate1.*\n/gm, '')).toBe(`${shown}\n`);
      }
    }),
    { numRuns: 20, endOnFailure: true },
  ));
