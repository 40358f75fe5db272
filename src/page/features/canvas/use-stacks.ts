import { useEffect } from 'react';
import { focusHostsCell } from '../../platform/react/hosts-cell.ts';
import { useSession, useWorkspace } from '../../platform/react/workspace.tsx';
import type { SessionStore } from '../../store/session-store.ts';
import type { Scene } from './scene/use-scene.ts';

/**
 * Opens the Hosts panel, filtered to the hosts of a stack, which have no individual cards to edit.
 */
export function showStackInHostsPanel(session: SessionStore, hosts: readonly string[]): void {
  session.getState().select(hosts, { inspect: false });
  session.getState().set({ panel: 'hosts', listedHosts: new Set(hosts) });
}

/**
 * Redirects the renaming of a host to the Hosts panel if it is drawn in a stack, which shows no
 * names.
 */
export function useRenamingInStack({ index, layout }: Scene): void {
  const { session } = useWorkspace();
  const renaming = useSession((state) => state.renaming);
  useEffect(() => {
    if (renaming === null || !layout.stackOf.has(renaming)) return;
    session.getState().set({ renaming: null });
    focusHostsCell(session, {
      what: 'name',
      element: index.components.get(renaming)?.host ?? renaming,
    });
  }, [renaming, index, layout, session]);
}
