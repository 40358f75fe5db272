import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { copySelectedElements } from '../../../design/commands/parts/copy-part.ts';
import { indexTopology } from '../../../design/graph/topology-index.ts';
import { emptyTopology, type Topology } from '../../../design/model/topology.ts';
import { createDocumentStore } from '../../store/document-store.ts';
import { createPreferencesStore } from '../../store/preferences-store.ts';
import { createSessionStore } from '../../store/session-store.ts';
import { beginSimulation, withFirstPartitionSide } from '../../store/simulation.ts';
import { topology } from '../../../testing/topology-builder.ts';
import { select } from './select.ts';
import { simulationIn } from '../../store/mode.ts';

function workspaceOf(design: Topology) {
  return {
    document: createDocumentStore('one', design),
    session: createSessionStore(),
    preferences: createPreferencesStore({ read: () => null, write: () => undefined }),
    openDesign: () => undefined,
  };
}

let narrow = false;
beforeEach(() => {
  narrow = false;
  vi.stubGlobal('innerWidth', 1440);
  vi.stubGlobal('matchMedia', () => ({
    get matches() {
      return narrow;
    },
  }));
});
afterEach(() => vi.unstubAllGlobals());

describe('Escape', () => {
  it('closes a sheet before it clears the selection', async () => {
    narrow = true;
    const workspace = workspaceOf(emptyTopology('one'));
    const { session } = workspace;
    session.getState().select(['host-1']);
    session.getState().set({ inspecting: true });
    await select['clear-selection'].run(workspace);
    expect(session.getState()).toMatchObject({ inspecting: false, selection: new Set(['host-1']) });
    await select['clear-selection'].run(workspace);
    expect(session.getState().selection.size).toBe(0);
  });

  it('closes one thing at a time: preview, a panel over the canvas, selection', async () => {
    const workspace = workspaceOf(emptyTopology('one'));
    const { session } = workspace;
    session.getState().select(['host-1']);
    session.getState().set({ panel: 'files' });
    session.getState().enter({ kind: 'preview', commands: [] });
    const left = async (): Promise<unknown> => {
      await select['clear-selection'].run(workspace);
      const { mode, panel, selection } = session.getState();
      return [mode.kind === 'edit', panel === null, selection.size === 0];
    };
    expect(await left()).toEqual([true, false, false]);
    expect(await left()).toEqual([true, true, false]);
    expect(await left()).toEqual([true, true, true]);
  });

  it('ends a simulation last', async () => {
    const workspace = workspaceOf(emptyTopology('one'));
    const { session } = workspace;
    session
      .getState()
      .enter({ kind: 'simulate', simulation: withFirstPartitionSide(beginSimulation(), 'zone-a') });
    session.getState().select(['host-1']);
    const left = async (): Promise<unknown> => {
      await select['clear-selection'].run(workspace);
      const { selection } = session.getState();
      const simulation = simulationIn(session.getState());
      return [simulation?.firstCutLocation === null, selection.size === 0, simulation === null];
    };
    expect(await left()).toEqual([true, false, false]);
    expect(await left()).toEqual([true, true, false]);
    expect(await left()).toEqual([false, true, true]);
  });
});

it('selects everything that a copy of the design needs', async () => {
  const design = topology().zones(3).stacked(3).loadBalancers(2).vip('10.0.0.100').build();
  const workspace = workspaceOf(design);
  await select['select-all'].run(workspace);
  const index = indexTopology(design);
  const copied = copySelectedElements(index, [...workspace.session.getState().selection]);
  for (const part of ['failureDomains', 'hosts', 'components', 'endpoints', 'links'] as const) {
    expect(copied.topology[part]).toHaveLength(design[part].length);
  }
});
