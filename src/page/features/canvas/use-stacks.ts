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
 * Redirects a renaming to where the name is visible: from a component to its host, and from a host
 * in a stack, which shows no names, to the Hosts panel.
 */
export function useRenamingOfVisibleName({ index, layout }: Scene): void {
  const { session } = useWorkspace();
  const renaming = useSession((state) => state.renaming);
  useEffect(() => {
    if (renaming === null) return;
    const { select, set } = session.getState();
    const host = index.components.get(renaming)?.host;
    if (layout.stackOf.has(renaming)) {
      set({ renaming: null });
      focusHostsCell(session, { what: 'name', element: host ?? renaming });
    } else if (host !== undefined) {
      select([host], { inspect: false });
      set({ renaming: host });
    }
  }, [renaming, index, layout, session]);
}
