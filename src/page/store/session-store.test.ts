import { describe, expect, it } from 'vitest';
import { simulationIn } from './mode.ts';
import { now } from './comparison.ts';
import { createSessionStore } from './session-store.ts';
import { beginSimulation, toggleFailed } from './simulation.ts';

describe('view request', () => {
  it('closes whatever covers the canvas', () => {
    const session = createSessionStore();
    session.getState().set({ bottomMaximised: true });
    session.getState().requestView('frame', ['host-1']);
    const { bottomMaximised, viewRequest } = session.getState();
    expect(bottomMaximised).toBe(false);
    expect(viewRequest).toMatchObject({ kind: 'frame', ids: ['host-1'] });
  });

  it('can be repeated', () => {
    const session = createSessionStore();
    session.getState().requestView('fit');
    const first = session.getState().viewRequest.request;
    session.getState().requestView('fit');
    expect(session.getState().viewRequest.request).toBeGreaterThan(first);
  });
});

describe('on a narrow page', () => {
  it('show either palette or inspector, or a panel', () => {
    const { getState } = createSessionStore();
    const shown = () => [getState().sheet, getState().panel];
    getState().set({ sheet: 'palette' });
    expect(shown()).toEqual(['palette', null]);
    getState().set({ panel: 'files' });
    expect(shown()).toEqual([null, 'files']);
  });
});

describe('a simulation', () => {
  it('replaces everything else on the canvas', () => {
    const session = createSessionStore();
    session.getState().select(['host-1']);
    session.getState().set({ renaming: 'host-1', bottomMaximised: true });
    session.getState().enter({ kind: 'preview', commands: [] });
    session.getState().enter({ kind: 'simulate', simulation: beginSimulation() });
    const { selection, mode, renaming, bottomMaximised } = session.getState();
    expect({ selected: selection.size, mode: mode.kind, renaming, bottomMaximised }).toEqual({
      selected: 0,
      mode: 'simulate',
      renaming: null,
      bottomMaximised: false,
    });
  });

  it('closes an inspector that showed the selection, but not the settings', () => {
    const session = createSessionStore();
    const shown = (): unknown[] => [session.getState().inspecting, session.getState().sheet];
    session.getState().set({ inspecting: true, sheet: 'inspector' });
    session.getState().enter({ kind: 'simulate', simulation: beginSimulation() });
    expect(shown()).toEqual([true, 'inspector']);
    session.getState().leave('simulate');
    session.getState().select(['host-1']);
    session.getState().enter({ kind: 'simulate', simulation: beginSimulation() });
    expect(shown()).toEqual([false, null]);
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
