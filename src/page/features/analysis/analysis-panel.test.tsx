// @vitest-environment jsdom
import { act } from 'react';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { suggestChanges } from '../../../verdict/advice/next-changes.ts';
import { computeVerdict } from '../../../verdict/analysis/compute-verdict.ts';
import { analyse } from '../../../verdict/analysis/exact/analyse.ts';
import { runToEnd } from '../../../design/model/run-to-end.ts';
import type { Analysis } from '../../../verdict/analysis/exact/analysis.ts';
import { availabilityOf } from '../../../verdict/analysis/exact/availability.ts';
import { indexTopology } from '../../../design/graph/topology-index.ts';
import { templateById } from '../../../design/model/templates/registry.ts';
import { emptyTopology, type Topology } from '../../../design/model/topology.ts';
import { sayVerdict } from '../../../verdict/statement/say-verdict.ts';
import { WorkspaceProvider, type Workspace } from '../../platform/react/workspace.tsx';
import { createDocumentStore } from '../../store/document-store.ts';
import { createPreferencesStore } from '../../store/preferences-store.ts';
import { createSessionStore, type AnalysisSection } from '../../store/session-store.ts';
import { FakeWorker } from '../../../testing/fake-worker.ts';
import { click, mount, type as enter, type Mounted } from '../../ui/testing/mount.ts';
import { TooltipProvider } from '../../ui/tooltip.tsx';
import { AnalysisPanel } from './analysis-panel.tsx';
import { heatIn, previewIn } from '../../store/mode.ts';

vi.stubGlobal('Worker', FakeWorker);

interface Question {
  readonly name: string;
  readonly input: Topology;
}

/** The designs that the panel asked a job about. */
const asked = (name = 'analyse'): Topology[] =>
  FakeWorker.started
    .flatMap(({ messages }) => messages as Question[])
    .flatMap((question) => (question.name === name ? [question.input] : []));

/** Sends a reply from the worker that runs a job. */
function reply(name: string, data: unknown): void {
  const worker = FakeWorker.started.find(
    ({ ended, messages }) => !ended && (messages as Question[]).some((each) => each.name === name),
  );
  if (worker === undefined) throw new Error(`nothing runs ${name}`);
  act(() => worker.reply(data));
}

Object.assign(globalThis, {
  matchMedia: () => ({ matches: false, addEventListener() {}, removeEventListener() {} }),
  ResizeObserver: class {
    observe() {}
    unobserve() {}
    disconnect() {}
  },
});

let page: Mounted | undefined;
afterEach(() => {
  page?.unmount();
  page = undefined;
  FakeWorker.started = [];
});

function starter(id: string): Topology {
  const template = templateById(id);
  if (template === undefined) throw new Error(`no starter ${id}`);
  return template.build();
}

function show(topology: Topology, section: AnalysisSection) {
  const workspace: Workspace = {
    document: createDocumentStore('one', topology),
    session: createSessionStore(),
    preferences: createPreferencesStore({ read: () => null, write: () => undefined }),
    openDesign: () => undefined,
  };
  const { document, session } = workspace;
  session.getState().set({ analysisSection: section });
  const shown = mount(
    <WorkspaceProvider workspace={workspace}>
      <TooltipProvider>
        <AnalysisPanel />
      </TooltipProvider>
    </WorkspaceProvider>,
  );
  page = shown;
  /** Assesses and analyses the current design. */
  const answer = (): void => {
    const { topology: now, revision } = document.getState();
    const index = indexTopology(now);
    act(() => {
      const verdict = computeVerdict(index);
      const availability = availabilityOf(index);
      session.getState().set({
        assessment: {
          revision,
          verdict,
          availability,
          diagnostics: [],
          waived: [],
          unknown: [],
          statement: sayVerdict(index),
          answers: [],
          toFill: [],
          remedy: null,
          unusedWaivers: [],
        },
      });
    });
    reply('analyse', { result: runToEnd(analyse(index)) });
    reply('nextChanges', { result: runToEnd(suggestChanges(index)) });
  };
  const button = (name: string | RegExp): HTMLElement => {
    const found = shown
      .all('button')
      .find((each) =>
        typeof name === 'string' ? each.textContent === name : name.test(each.textContent),
      );
    if (found === undefined) throw new Error(`no button ${String(name)}`);
    return found;
  };
  return { page: shown, document, session, answer, button };
}

describe('AnalysisPanel', () => {
  it('requests nothing for an empty design', () => {
    const { page: panel } = show(emptyTopology('new'), 'tolerances');
    expect(panel.container.textContent).toContain('Nothing to analyse yet');
    expect(asked()).toEqual([]);
  });

  it('updates after every edit, and marks outdated results', () => {
    const { page: panel, document, answer } = show(starter('stacked-3-zones'), 'cut-sets');
    const before = document.getState().topology;
    expect(asked()).toEqual([before]);
    answer();
    expect(panel.all('[data-stale]')).toEqual([]);
    act(() => void document.getState().dispatch({ type: 'rename', id: 'zone-a', name: 'east' }));
    expect(asked()).toEqual([before, document.getState().topology]);
    expect(panel.all('[data-stale]')).toHaveLength(1);
    answer();
    expect(panel.all('[data-stale]')).toEqual([]);
  });

  it('opens with the last results, without computing them again', () => {
    const { page: panel, session, answer } = show(starter('stacked-3-zones'), 'importance');
    answer();
    const known = session.getState().analysis;
    panel.unmount();
    expect(session.getState().analysis.analysis).toBe(known.analysis);
    expect(asked()).toHaveLength(1);
  });

  it('can be cancelled and started again', () => {
    const { page: panel, button } = show(starter('stacked-3-zones'), 'cut-sets');
    reply('analyse', { progress: 0.4 });
    expect(panel.get('[role="progressbar"]').getAttribute('aria-valuenow')).toBe('40');
    click(button('Cancel'));
    expect(FakeWorker.started.every(({ ended }) => ended)).toBe(true);
    expect(panel.container.textContent).toContain('Analysis cancelled');
    click(button('Run again'));
    expect(asked()).toHaveLength(2);
    expect(panel.container.textContent).not.toContain('Analysis cancelled');
  });

  it('shows why the analysis failed', () => {
    const { page: panel, button } = show(starter('stacked-3-zones'), 'importance');
    reply('analyse', { error: 'out of memory' });
    expect(panel.container.textContent).toContain('The analysis failed (out of memory).');
    click(button('Run again'));
    expect(asked()).toHaveLength(2);
    expect(panel.container.textContent).not.toContain('The analysis failed');
  });

  it('names a counterexample that selects and shows its elements', () => {
    const { session, answer, button } = show(starter('bad-two-zones-2-1'), 'tolerances');
    answer();
    const zone = button('zone-a');
    act(() => zone.focus());
    expect([...session.getState().highlighted]).toEqual(['zone-a']);
    click(zone);
    expect([...session.getState().selection]).toEqual(['zone-a']);
    expect(session.getState().viewRequest).toMatchObject({ kind: 'frame', ids: ['zone-a'] });
  });

  it('describes the smallest cut sets, and shows them on the canvas', () => {
    const { page: panel, session, answer } = show(starter('bad-two-zones-2-1'), 'cut-sets');
    answer();
    expect(panel.container.textContent).toContain('Minimal cut sets by order');
    const sets = panel.all('td button');
    const zone = sets.find(({ textContent }) => textContent.includes('zone-a'));
    act(() => zone?.focus());
    expect(session.getState().highlighted.has('zone-a')).toBe(true);
  });

  it('marks an incomplete result, and says what is missing', () => {
    const { page: panel, session } = show(starter('stacked-3-zones'), 'cut-sets');
    const bounded: Analysis = {
      available: true,
      events: [],
      availability: [null, null, null],
      cutSets: { countByOrder: [0n, 12n, 57_973_412n], completeUpTo: 3 },
      groups: [],
      importance: null,
      limits: ['bdd-budget', 'availability-budget'],
    };
    reply('analyse', { result: bounded });
    expect(panel.container.textContent).toContain('57,973,412');
    expect(panel.container.textContent).toContain('Complete up to order 3. The design is too');
    const open = (analysisSection: AnalysisSection): string => {
      act(() => session.getState().set({ analysisSection }));
      return panel.container.textContent;
    };
    expect(open('importance')).toContain('Unknown: the computation reached its limit.');
    expect(open('downtime')).toContain('unknown');
  });

  it('reports a design that is down even without a failure', () => {
    const design = starter('stacked-3-zones');
    const { page: panel, answer } = show({ ...design, endpoints: [], links: [] }, 'cut-sets');
    answer();
    expect(panel.container.textContent).toContain('The API is down even without a failure');
  });

  it('saves an availability, and refuses invalid values', () => {
    const { page: panel, document, answer } = show(starter('stacked-3-zones'), 'downtime');
    answer();
    const field = panel.get('input[aria-valuemax="100"]');
    enter(field, '150');
    expect(panel.container.textContent).toContain('Enter a number from 0 to 100.');
    expect(document.getState().topology.assumptions.availability).toEqual({});
    enter(field, '99.9');
    expect(document.getState().topology.assumptions.availability).toEqual({ region: 0.999 });
    expect(document.getState().history.past).toHaveLength(1);
    click(panel.get('[aria-label="Reset Region to its default"]'));
    expect(document.getState().topology.assumptions.availability).toEqual({});
  });

  it('sorts by either measure and shows the heat map', () => {
    const { page: panel, session, answer, button } = show(starter('stacked-3-zones'), 'importance');
    answer();
    expect(panel.all('tbody tr').length).toBeLessThanOrEqual(15);
    click(button(/^Outage risk while down/));
    expect(panel.all('th[aria-sort="descending"]').map((head) => head.textContent)).toEqual([
      'Outage risk while down ↓',
    ]);
    click(panel.get('[role="switch"]'));
    expect(heatIn(session.getState())?.get('region-1')).toBeGreaterThan(0.5);
    panel.unmount();
    expect(heatIn(session.getState())).toBeNull();
  });

  it('previews a change and makes it as one step', () => {
    const { session, document, answer, button } = show(
      starter('bad-two-zones-2-1'),
      'next-changes',
    );
    answer();
    const [best] = session.getState().analysis.changes?.value ?? [];
    click(button('Preview'));
    expect(previewIn(session.getState())).toBe(best?.commands);
    click(button('Apply'));
    expect(previewIn(session.getState())).toBeNull();
    expect(document.getState().history.past).toHaveLength(1);
    const after = availabilityOf(indexTopology(document.getState().topology));
    expect(after?.own.unavailability).toBeCloseTo(best?.after ?? 1, 12);
  });
});
