import { BoxSelect, Search } from 'lucide-react';
import type { ActionRows } from '../../platform/react/actions.tsx';
import { isNarrow } from '../../platform/react/narrow.ts';
import type { Workspace } from '../../platform/react/workspace.tsx';
import { shownPanelSize, panelWidth } from '../../store/open-panel.ts';
import { withFirstPartitionSide } from '../../store/simulation.ts';
import { content, opensDialog } from './action-helpers.ts';
import { isReadOnly } from '../../store/mode.ts';

export const select = {
  'select-all': {
    icon: BoxSelect,
    shortcuts: ['Mod+A'],
    needs: [content],
    run: ({ document, session }) => {
      // Components need no ids here, because selecting a host includes them.
      const { failureDomains, hosts, endpoints } = document.getState().topology;
      session.getState().select([...failureDomains, ...hosts, ...endpoints].map(({ id }) => id));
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
