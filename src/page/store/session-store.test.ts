import { describe, expect, it } from 'vitest';
import { simulationIn } from './mode.ts';
import { now } from './comparison.ts';
import { createSessionStore } from './session-store.ts';
import { beginSimulation, toggleFailed } from './simulation.ts';

describe('view request', () => {
  it('can be repeated', () => {
    const session = createSessionStore();
    session.getState().requestView('fit');
    const first = session.getState().viewRequest.request;
    session.getState().requestView('fit');
    expect(session.getState().viewRequest.request).toBeGreaterThan(first);
  });
});

describe('a selection', () => {
  it('opens the inspector, but not after a drop and not over a panel', () => {
    const { getState } = createSessionStore();
    getState().select(['host-1'], { inspect: false });
    expect(getState().inspecting).toBe(false);
    getState().select(['host-1']);
    expect(getState().inspecting).toBe(true);
    getState().set({ panel: 'hosts' });
    getState().select(['host-2']);
    expect(getState().inspecting).toBe(false);
    getState().select(['host-3'], { inspect: true });
    expect(getState()).toMatchObject({ inspecting: true, panel: 'hosts' });
  });
});

describe('a simulation', () => {
  it('replaces everything else on the canvas', () => {
    const session = createSessionStore();
    session.getState().select(['host-1']);
    session.getState().set({ renaming: 'host-1', panel: 'files' });
    session.getState().enter({ kind: 'preview', commands: [] });
    session.getState().enter({ kind: 'simulate', simulation: beginSimulation() });
    const { selection, mode, renaming, panel } = session.getState();
    expect({ selected: selection.size, mode: mode.kind, renaming, panel }).toEqual({
      selected: 0,
      mode: 'simulate',
      renaming: null,
      panel: null,
    });
  });

  it('changes only while it runs', () => {
    const session = createSessionStore();
    session.getState().simulate((now) => toggleFailed(now, 'host-1'));
    expect(session.getState().mode.kind).toBe('edit');
    session.getState().enter({ kind: 'simulate', simulation: beginSimulation() });
    session.getState().simulate((now) => toggleFailed(now, 'host-1'));
    expect(simulationIn(session.getState())?.steps).toHaveLength(1);
    session.getState().leave('simulate');
    expect(session.getState().mode.kind).toBe('edit');
  });
});

describe('a preview', () => {
  const preview = { kind: 'preview', commands: [] } as const;

  it('does not replace a simulation, and ends without ending another mode', () => {
    const session = createSessionStore();
    const mode = (): string => session.getState().mode.kind;
    session.getState().enter(preview);
    expect(mode()).toBe('preview');
    session.getState().enter({ kind: 'simulate', simulation: beginSimulation() });
    session.getState().enter(preview);
    session.getState().leave('preview');
    expect(mode()).toBe('simulate');
  });
});

describe('comparison', () => {
  const diff = { before: now, after: now };

  it('replaces a simulation, and is replaced by one', () => {
    const session = createSessionStore();
    session.getState().enter({ kind: 'simulate', simulation: beginSimulation() });
    session.getState().select(['host-1']);
    session.getState().set({ dialog: { id: 'library' } });
    session.getState().enter({ kind: 'compare', comparison: diff });
    const { mode, selection, dialog } = session.getState();
    expect({ mode: mode.kind, selected: selection.size, dialog }).toEqual({
      mode: 'compare',
      selected: 0,
      dialog: null,
    });
    session.getState().enter({ kind: 'simulate', simulation: beginSimulation() });
    expect(session.getState().mode.kind).toBe('simulate');
  });
});
