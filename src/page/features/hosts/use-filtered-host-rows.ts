import { useCallback, useEffect } from 'react';
import { useSession, useWorkspace } from '../../platform/react/workspace.tsx';
import type { HostRow } from './rows.ts';

/**
 * Filters the rows to the hosts of the stacked card that was clicked, if any. The filter is cleared
 * when the focus moves to another row, such as a new host's, or the panel closes.
 *
 * @param caret key of the focused cell
 */
export function useFilteredHostRows(all: readonly HostRow[], caret: string | undefined) {
  const { session } = useWorkspace();
  const listed = useSession((state) => state.listedHosts);
  const showAll = useCallback(() => session.getState().set({ listedHosts: null }), [session]);
  const caretRow = all.find(({ cells }) =>
    Object.values(cells).some(({ key }) => key === caret),
  )?.id;
  useEffect(() => {
    const hosts = session.getState().listedHosts;
    if (caretRow !== undefined && hosts?.has(caretRow) === false) showAll();
  }, [caretRow, session, showAll]);
  useEffect(
    () => () => {
      if (session.getState().panel !== 'hosts') showAll();
    },
    [session, showAll],
  );
  const own = all.filter(({ id }) => listed?.has(id) === true);
  return { rows: own.length === 0 ? all : own, showAll };
}
