import { beforeEach, describe, expect, it, vi } from 'vitest';
import { renderOnPage, verbatim } from '../../../design/model/message.ts';
import { whyDisabled } from '../../platform/react/actions.tsx';
import { createDocumentStore } from '../../store/document-store.ts';
import { createPreferencesStore } from '../../store/preferences-store.ts';
import { createSessionStore } from '../../store/session-store.ts';
import { toggleFailed } from '../../store/simulation.ts';
import { topology } from '../../../testing/topology-builder.ts';
import { reasons } from './action-helpers.ts';
import { edit } from './edit.ts';
import { simulationIn } from '../../store/mode.ts';

beforeEach(() => {
  vi.stubGlobal('matchMedia', () => ({ matches: false }));
});

function workspaceOf(design = topology().zones(3).stacked(3).build()) {
  return {
    document: createDocumentStore('one', design),
    session: createSessionStore(),
    preferences: createPreferencesStore({ read: () => null, write: () => undefined }),
    openDesign: () => undefined,
  };
}

it('selects restored elements, and keeps the selection otherwise', async () => {
  const workspace = workspaceOf(topology().zones(2).stacked(2).build());
  const { document, session } = workspace;
  session.getState().select(['zone-a', 'host-m2']);
  await edit['delete-selection'].run(workspace);
  expect(session.getState().selection.size).toBe(0);
  await edit.undo.run(workspace);
  expect([...session.getState().selection]).toEqual(['zone-a', 'host-m2']);

  document.getState().dispatch({ type: 'rename', id: 'host-m1', name: 'first' });
  await edit.undo.run(workspace);
  await edit.redo.run(workspace);
  expect([...session.getState().selection]).toEqual(['zone-a', 'host-m2']);
});

describe('a simulation', () => {
  it('starts without failures, and ends with the same action', async () => {
    const workspace = workspaceOf();
    await edit['toggle-simulation'].run(workspace);
    expect(simulationIn(workspace.session.getState())?.steps).toEqual([]);
    expect(edit['toggle-simulation'].isChecked(workspace)).toBe(true);
    await edit['toggle-simulation'].run(workspace);
    expect(simulationIn(workspace.session.getState())).toBeNull();
  });

  it('requires something that can fail', () => {
    expect(whyDisabled(edit['toggle-simulation'], workspaceOf(topology().build()))).toBe(
      reasons.noComponents,
    );
    expect(whyDisabled(edit['toggle-simulation'], workspaceOf())).toBeUndefined();
  });

  it('keeps the design: undo reverts failures, and nothing is deleted', async () => {
    const workspace = workspaceOf();
    const { document, session } = workspace;
    document.getState().dispatch({ type: 'rename', id: 'host-m1', name: 'first' });
    await edit['toggle-simulation'].run(workspace);
    expect(whyDisabled(edit.undo, workspace)).toBe(reasons.nothingToUndo);
    session.getState().simulate((now) => toggleFailed(now, 'm1'));
    session.getState().select(['m1']);
    expect(whyDisabled(edit['delete-selection'], workspace)).toBe(reasons.simulating);

    const stepOf = ({ labelData }: typeof edit.undo): string =>
      renderOnPage(verbatim(labelData(workspace).step), 'en');
    expect(stepOf(edit.undo)).toBe('Fail API server on first');
    await edit.undo.run(workspace);
    expect(simulationIn(session.getState())?.cursor).toBe(0);
    expect(stepOf(edit.redo)).toBe('Fail API server on first');
    await edit.redo.run(workspace);
    expect(simulationIn(session.getState())?.cursor).toBe(1);
    expect(document.getState().history.past).toHaveLength(1);

    await edit['toggle-simulation'].run(workspace);
    await edit.undo.run(workspace);
    expect(document.getState().history.past).toHaveLength(0);
  });
});
