// @vitest-environment jsdom
import { act } from 'react';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { runToEnd } from '../../../design/model/utils/run-to-end.ts';
import { computeTolerance } from '../../../verdict/analysis/compute-tolerance.ts';
import { indexTopology } from '../../../design/graph/topology-index.ts';
import type { Fix } from '../../../verdict/diagnostics/diagnostic.ts';
import { message } from '../../../design/model/message.ts';
import { templateById } from '../../../design/model/templates/registry.ts';
import { emptyTopology, type Topology } from '../../../design/model/topology.ts';
import type { SaidVerdict } from '../../../verdict/statement/statement.ts';
import { assessDesign } from '../../platform/jobs/assess.ts';
import { ActionsProvider, type Actions } from '../../platform/react/actions.tsx';
import { WorkspaceProvider, type Workspace } from '../../platform/react/workspace.tsx';
import { createDocumentStore } from '../../store/document-store.ts';
import { createPreferencesStore } from '../../store/preferences-store.ts';
import { createSessionStore } from '../../store/session-store.ts';
import { topology } from '../../../testing/topology-builder.ts';
import { onAnnounce } from '../../ui/announce.ts';
import { testIds } from '../../ui/test-ids.ts';
import { click, mount, type Mounted } from '../../ui/testing/mount.ts';
import { TooltipProvider } from '../../ui/tooltip.tsx';
import { VerdictBar } from './verdict-bar.tsx';
import { judge } from '../../../verdict/judge/judge.ts';

/** Stub actions that only record their ids in `ran`. */
const ran: string[] = [];
const actions = new Proxy({} as Actions, {
  get: (_, id) => ({ id, group: 'view', run: () => void ran.push(String(id)) }),
});

vi.stubGlobal('matchMedia', () => ({
  matches: false,
  addEventListener: () => undefined,
  removeEventListener: () => undefined,
}));

let page: Mounted | undefined;
beforeEach(() => vi.useFakeTimers());
afterEach(() => {
  page?.unmount();
  page = undefined;
  vi.useRealTimers();
});

function buildTemplate(id: string): Topology {
  const template = templateById(id);
  if (template === undefined) throw new Error(`no starter ${id}`);
  return template.build();
}

/** Renders the verdict bar for `design`. The result can switch to another design. */
function renderBar(design: Topology) {
  const workspace: Workspace = {
    document: createDocumentStore('one', design),
    session: createSessionStore(),
    preferences: createPreferencesStore({ read: () => null, write: () => undefined }),
    openDesign: () => undefined,
  };
  const assess = (judged: Topology): void =>
    act(() => {
      const verdict = computeTolerance(indexTopology(judged));
      workspace.session.getState().set({
        assessment: {
          revision: 0,
          verdict,
          diagnostics: [],
          waived: [],
          unknown: [],
          statement: judge(indexTopology(judged)),
          answers: [],
          toFill: { configs: 0, installer: 0 },
          remedy: null,
          unusedWaivers: [],
        },
      });
    });
  page = mount(
    <WorkspaceProvider workspace={workspace}>
      <ActionsProvider actions={actions}>
        <TooltipProvider>
          <VerdictBar />
        </TooltipProvider>
      </ActionsProvider>
    </WorkspaceProvider>,
  );
  return { page, assess, session: workspace.session, document: workspace.document };
}

const sentence = `[data-testid="${testIds.verdictSentence}"]`;

describe('VerdictBar', () => {
  it('says nothing while the canvas is empty', () => {
    const { page: bar } = renderBar(emptyTopology('new'));
    expect(bar.all(`${sentence}, [data-testid="${testIds.nextStep}"]`)).toEqual([]);
  });

  it('says what an unfinished design needs next, and adds it', () => {
    const design = topology().controlPlanes(3).loadBalancers(1).build();
    const { page: bar, document } = renderBar(design);
    expect(bar.container.textContent).toContain('Next: where does etcd run?');
    click(bar.get(`[data-testid="${testIds.step}"]`));
    expect(document.getState().topology.components).toHaveLength(design.components.length + 3);
  });

  it('is not green while the design misses its goal', () => {
    const design = topology().stacked(3).loadBalancers(2).vip('10.0.0.100').build();
    const { page: bar, assess } = renderBar(design);
    assess(design);
    expect(bar.get(sentence).dataset['colour']).toBe('green');
    const goal = { hosts: 2, zones: 0 };
    assess({ ...design, checks: { ...design.checks, goal } });
    expect(bar.get(sentence).textContent).toMatch(/^Misses its goal: fails if /);
    expect(bar.get(sentence).dataset['colour']).toBe('amber');
  });

  it('is green before the API has an address, and counts what is left to fill in', () => {
    const design = topology().stacked(3).loadBalancers(2).vip('').build();
    const { page: bar, session } = renderBar(design);
    act(() =>
      session
        .getState()
        .set({ assessment: runToEnd(assessDesign({ revision: 0, topology: design })) }),
    );
    expect(bar.get('svg').getAttribute('aria-label')).toBe('Good:');
    const count = bar.get(`[data-testid="${testIds.toFill}"]`);
    // The address, the API's name and the backup target.
    expect(count.textContent).toBe('3 to fill in');
    click(count);
    expect(ran.at(-1)).toBe('show-hosts');
  });

  it('names the zone that must not fail first, and selects and highlights it', () => {
    const design = buildTemplate('bad-two-zones-2-1');
    const { page: bar, assess, session } = renderBar(design);
    assess(design);
    expect(bar.get(sentence).title).toMatch(
      /Fails if zone-a is lost: etcd loses quorum \(1 of 3 members left\).*Survives the loss of any one host/,
    );

    click(bar.get(sentence));
    const { selection, viewRequest } = session.getState();
    expect([...selection]).toEqual(['zone-a']);
    expect([viewRequest.kind, viewRequest.ids]).toEqual(['reveal', ['zone-a']]);

    act(() => bar.get(sentence).focus());
    expect([...session.getState().highlighted]).toEqual(['zone-a']);
    act(() => bar.get(sentence).blur());
    expect(session.getState().highlighted.size).toBe(0);
  });

  it('says why the cluster cannot be installed, and opens the problem', () => {
    const design = buildTemplate('stacked-3-zones');
    design.cluster.serviceSubnets = ['10.96.0.0/30'];
    const { page: bar, assess, session } = renderBar(design);
    assess(design);
    const cause = bar.get(sentence);
    expect(cause.textContent).toMatch(
      /^Installation would fail: the service network .* is too small/,
    );
    click(cause);
    expect(session.getState()).toMatchObject({
      panel: 'problems',
      askedProblem: { rule: 'network/service-small', about: 'cluster' },
    });
  });

  it('keeps the previous verdict while the new one is computed', () => {
    const design = buildTemplate('bad-two-zones-2-1');
    const { page: bar, assess, session } = renderBar(design);
    assess(design);
    act(() => session.getState().set({ assessing: true }));
    expect(bar.get(sentence).textContent).toContain('zone-a');
  });

  it('announces a changed verdict once it is stable', () => {
    const said: string[] = [];
    const stop = onAnnounce(({ text, urgent }) => said.push(`${urgent} ${text}`));
    const design = buildTemplate('bad-two-zones-2-1');
    const { assess } = renderBar(design);
    assess(design);
    act(() => vi.advanceTimersByTime(5000));
    const before = said.length;
    assess({ ...design, endpoints: [], links: [] });
    act(() => vi.advanceTimersByTime(500));
    expect(said.length).toBe(before);
    act(() => vi.advanceTimersByTime(5000));
    stop();
    expect(said.slice(before)).toHaveLength(1);
    expect(said.at(-1)).toMatch(/^false The API is unavailable/);
  });

  it('asks for the fact on which the verdict depends, and writes the answer', () => {
    const design = buildTemplate('stacked-3-zones');
    const { page: bar, assess, session, document } = renderBar(design);
    assess(design);
    const answer = (en: string, name: string): Fix => ({
      kind: 'suggestion',
      label: message({ en }),
      commands: [{ type: 'update-settings', part: 'metadata', patch: { name } }],
    });
    act(() => {
      const { assessment, set } = session.getState();
      const condition = message({ en: 'if both are on the same subnet' });
      const statement: SaidVerdict = {
        ...assessment!.statement,
        state: 'depends',
        sentence: message({ en: 'Survives any one zone, {condition}' }, { condition }),
        condition,
        facts: [{ fact: 'subnet' }],
      };
      const answers = [answer('Yes, they do', 'yes'), answer('No, they don’t', 'no')];
      set({ assessment: { ...assessment!, statement, answers } });
    });
    expect(bar.get(sentence).textContent).toBe(
      'Survives any one zone, if both are on the same subnet',
    );
    const no = bar.all('button').find(({ textContent }) => textContent === 'No, they don’t');
    if (no !== undefined) click(no);
    expect(document.getState().topology.metadata.name).toBe('no');
  });

  it('opens the views of the design', () => {
    const design = buildTemplate('bad-two-zones-2-1');
    const { page: bar, assess } = renderBar(design);
    assess(design);
    ran.length = 0;
    for (const view of bar.all('fieldset button')) click(view);
    expect(ran).toEqual([
      'show-problems',
      'show-hosts',
      'show-mermaid',
      'show-files',
      'show-settings',
    ]);
  });

  it('has one sentence, without the downtime and the notes', () => {
    const design = buildTemplate('stacked-3-zones');
    const { page: bar, assess } = renderBar(design);
    assess(design);
    expect(bar.get(sentence).textContent).toBe('Survives the loss of any one host or zone');
    expect(bar.container.textContent).not.toMatch(/down/);
  });
});
