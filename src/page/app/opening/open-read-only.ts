import type { Topology } from '../../../design/model/topology.ts';
import { newId } from '../../platform/storage/new-id.ts';
import type { Workspace } from '../../platform/react/workspace.tsx';
import { mayLeaveDesign } from '../../platform/storage/may-leave-design.ts';

/**
 * Shows the design of a link without saving it, so that a stray finger changes nothing. The link
 * stays in the address bar until another design or a copy is opened: a reload needs it.
 */
export function openDesignReadOnly(
  { document, session }: Pick<Workspace, 'document' | 'session'>,
  topology: Topology,
  word: string,
): void {
  if (!mayLeaveDesign(document, session)) return;
  const page = location.pathname + location.search;
  document.getState().open(newId(), topology, 'read-only');
  const { select, set, requestView } = session.getState();
  select([]);
  set({ dialog: null, renaming: null, cut: null, inspecting: false, panel: null });
  requestView('fit');
  history.replaceState(history.state, '', `${page}#${word}`);
  const stop = document.subscribe((state, previous) => {
    if (state.designId === previous.designId) return;
    stop();
    history.replaceState(history.state, '', page);
  });
}

/** Opens the read-only design as an editable copy with a new id. */
export function openEditableCopy({ document, session }: Workspace): void {
  const { topology, open } = document.getState();
  const { leave, set } = session.getState();
  leave('simulate');
  set({ panel: null });
  open(newId(), topology);
}
