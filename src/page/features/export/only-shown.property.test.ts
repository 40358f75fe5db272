import * as fc from 'fast-check';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { indexTopology } from '../../../design/graph/topology-index.ts';
import type { Topology } from '../../../design/model/topology.ts';
import { designSummaryPage } from '../../../report/design-summary-page.ts';
import { ordinaryDesign } from '../../../testing/generators/ordinary-design.ts';
import {
  drawnMermaidLabels,
  drawnSvgTexts,
  hiddenValuesIn,
  withTracedValues,
} from '../../../testing/outputs/hidden-values.ts';
import { saveFile } from '../../platform/browser/files.ts';
import { mermaidToCopy, mermaidWork } from '../../platform/drawing/mermaid-panel-state.ts';
import { formattedDesign } from '../../platform/export/formatted-design.ts';
import { createDocumentStore } from '../../store/document-store.ts';
import { createPreferencesStore } from '../../store/preferences-store.ts';
import { createSessionStore } from '../../store/session-store.ts';
import { downloadDesignDocument } from './downloads.ts';

vi.mock('../../platform/browser/files.ts');
vi.mock('../../platform/drawing/svg-to-png.ts', () => ({
  svgToPng: async () => ({ ok: true, png: new Blob([]), notes: [] }),
}));
vi.mock('../../platform/jobs/client.ts', () => ({
  runJob: async (_: string, { topology }: { topology: Topology }) =>
    designSummaryPage(indexTopology(topology), 'en'),
}));

beforeEach(() => void vi.stubGlobal('location', new URL('https://quorate.example/')));
afterEach(() => void vi.unstubAllGlobals());

const designs = ordinaryDesign.map(withTracedValues);
const formats = ['markdown', 'html', 'asciidoc', 'hugo'] as const;

/** By default, the browser has the preferences that version 0.13 stored for every user. */
function workspaceOf(design: Topology, stored: object = { carryDesign: true }) {
  const storage = { read: () => JSON.stringify(stored), write: () => undefined };
  return {
    document: createDocumentStore('one', design),
    session: createSessionStore(),
    preferences: createPreferencesStore(storage),
    openDesign: () => undefined,
  };
}

async function documentsOf(workspace: ReturnType<typeof workspaceOf>): Promise<string[]> {
  vi.mocked(saveFile).mockClear();
  for (const format of formats) await downloadDesignDocument(workspace, format);
  const { includeDesign } = workspace.preferences.getState();
  const copied = await formattedDesign(workspace.document.getState().topology, 'en', includeDesign);
  const saved = vi.mocked(saveFile).mock.calls.map(([, text]) => text as string);
  expect(saved).toHaveLength(formats.length);
  return [...saved, copied.html, copied.text];
}

it('exports no document or Mermaid text with a value that it does not show', async () => {
  await fc.assert(
    fc.property(designs, async (design) => {
      const workspace = workspaceOf(design);
      const { picture, diagram } = designSummaryPage(indexTopology(design), 'en');
      for (const text of await documentsOf(workspace)) {
        const hasDiagram = text.includes('```mermaid');
        const drawn = hasDiagram ? drawnMermaidLabels(diagram) : drawnSvgTexts(picture.svg);
        const prose = text.replace(/```mermaid[^`]*```|<[^<>]*>/g, ' ');
        expect(hiddenValuesIn(text, `${drawn}\n${prose}`)).toEqual([]);
      }
      for (const source of ['design', 'panel'] as const) {
        const text = mermaidToCopy(workspace, source);
        expect(hiddenValuesIn(text, drawnMermaidLabels(text))).toEqual([]);
      }
    }),
    { numRuns: 8, endOnFailure: true },
  );
});

it('puts the design into every document of a user who asks for it', async () => {
  const design = (await fc.sample(designs, { numRuns: 1 }))[0]!;
  for (const text of await documentsOf(workspaceOf(design, { includeDesign: true })))
    expect(hiddenValuesIn(text, '')).toContain(design.cluster.sshUser);
});

it('copies an unapplied Mermaid draft only in its panel', async () => {
  // A draft makes the page listen to `beforeunload`.
  vi.stubGlobal('addEventListener', () => undefined);
  vi.stubGlobal('removeEventListener', () => undefined);
  const workspace = workspaceOf((await fc.sample(designs, { numRuns: 1 }))[0]!);
  const present = mermaidToCopy(workspace, 'design');
  const draft = {
    text: 'flowchart TD\nold',
    drawn: { text: '', description: '', shapes: new Map(), notes: [] },
  };
  mermaidWork.setState({ one: { drafts: { cluster: draft } } });
  expect(mermaidToCopy(workspace, 'design')).toBe(present);
  expect(mermaidToCopy(workspace, 'panel')).toBe(draft.text);
  mermaidWork.setState({}, true);
});
