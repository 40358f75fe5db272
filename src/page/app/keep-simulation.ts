import type { Workspace } from '../platform/react/workspace.tsx';
import { withoutMissing } from '../store/simulation.ts';

/**
 * Updates a running simulation after an edit and drops deleted elements from it. Opening another
 * design ends the simulation and the comparison.
 */
export function keepSimulation({
  document,
  session,
}: Pick<Workspace, 'document' | 'session'>): () => void {
  return document.subscribe((state, previous) => {
    if (state.topology === previous.topology) return;
    const { mode, simulate, leave } = session.getState();
    if (state.designId === previous.designId)
      simulate((now) => withoutMissing(now, state.topology));
    else leave(mode.kind);
  });
}
