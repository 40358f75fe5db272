import { cellKey, type HostsCell } from '../../store/hosts-cell.ts';
import type { SessionStore } from '../../store/session-store.ts';

/** Opens Hosts, with the caret in a cell. */
export function focusHostsCell(session: SessionStore, cell: HostsCell): void {
  session.getState().set({ panel: 'hosts', askedCell: cellKey(cell) });
}
