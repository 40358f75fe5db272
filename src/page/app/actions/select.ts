import { BoxSelect, Database, Search } from 'lucide-react';
import type { ActionRows } from '../../platform/react/actions.tsx';
import { isNarrow } from '../../platform/react/narrow.ts';
import { type Workspace, topologyIndex } from '../../platform/react/workspace.tsx';
import { shownPanelSize, panelWidth } from '../../store/open-panel.ts';
import { withFirstPartitionSide } from '../../store/simulation.ts';
import { content, opensDialog } from './action-helpers.ts';
import { isReadOnly } from '../../store/mode.ts';
import { locationsIn } from '../../../design/model/storage.ts';
import { externalServices } from '../../../design/services/services.ts';

export const select = {
  'select-all': {
    icon: BoxSelect,
    shortcuts: ['Mod+A'],
    needs: [content],
    run: ({ document, session }) => {
      // Components need no ids here, because selecting a host includes them.
      const { topology } = document.getState();
      session
        .getState()
        .select(
          [
            ...locationsIn(topology),
            ...topology.hosts,
            ...topology.endpoints,
            ...externalServices(topologyIndex(topology)),
          ].map(({ id }) => id),
        );
    },
  },
  // Opens the field “Shared storage” of the selected hosts, or else of the first master.
  'set-storage': {
    icon: Database,
    needs: [content],
    run: ({ document, session }) => {
      const { hosts, components, controlPlanes, topology } = topologyIndex(
        document.getState().topology,
      );
      const { selection, select: choose, set } = session.getState();
      const selected = [...selection]
        .map((id) => components.get(id)?.host ?? id)
        .filter((id) => hosts.has(id));
      const first = controlPlanes[0]?.host ?? topology.hosts[0]?.id;
      choose(selected.length > 0 || first === undefined ? selected : [first]);
      set({ inspecting: true, askedSetting: { part: 'host', name: 'storage' } });
    },
  },
  'clear-selection': { shortcuts: ['Escape'], run: closeTopmost },
  // Searches elements by name, address, role or problem.
  'find-element': {
    icon: Search,
    shortcuts: ['/'],
    run: opensDialog('find'),
  },
} satisfies ActionRows;

/**
 * Closes the first of these that is open:
 * 1. preview
 * 2. sheet, or panel that covers the canvas
 * 3. choice of the second side of a partition
 * 4. selection
 * 5. simulation or comparison
 * 6. panel beside the canvas
 */
function closeTopmost({ session }: Workspace): void {
  const state = session.getState();
  const { mode, selection, select: choose, set, simulate, leave } = state;
  const size = shownPanelSize(state);
  const covers = size !== null && (isNarrow() || panelWidth(size, innerWidth) === null);
  if (mode.kind === 'preview') leave('preview');
  else if (covers && mode.kind !== 'compare') set({ panel: null, inspecting: false });
  else if (mode.kind === 'simulate' && mode.simulation.firstCutLocation !== null)
    simulate((now) => withFirstPartitionSide(now, null));
  else if (selection.size > 0) choose([]);
  else if (isReadOnly({ mode })) leave(mode.kind);
  else set({ panel: null, inspecting: false });
}
