import {
  Activity,
  Folder,
  SlidersHorizontal,
  Table2,
  TriangleAlert,
  Workflow,
  type LucideIcon,
} from 'lucide-react';
import type { ActionRows, ActionRow } from '../../platform/react/actions.tsx';
import { shownPanel, type PanelId } from '../../store/open-panel.ts';
import { goToRegion } from '../regions.ts';

export const panels = {
  'show-problems': togglesPanel('problems', TriangleAlert),
  'show-hosts': togglesPanel('hosts', Table2),
  'show-mermaid': togglesPanel('mermaid', Workflow),
  'show-files': togglesPanel('files', Folder),
  'show-settings': togglesPanel('settings', SlidersHorizontal),
  'show-analysis': togglesPanel('analysis', Activity),
  'close-panel': {
    run: ({ session }) => session.getState().set({ panel: null, inspecting: false }),
  },
  // These move the focus to another part of the page. F6 alone belongs to the browser.
  'next-region': { shortcuts: ['Mod+F6'], worksInText: true, run: () => goToRegion(1) },
  'previous-region': { shortcuts: ['Mod+Shift+F6'], worksInText: true, run: () => goToRegion(-1) },
} satisfies ActionRows;

/** Opens a panel, or closes it if it is already open. */
function togglesPanel(panel: PanelId, icon: LucideIcon): ActionRow {
  return {
    icon,
    isChecked: ({ session }) => shownPanel(session.getState()) === panel,
    run: ({ session }) => {
      // The changes would hide the panel.
      session.getState().leave('compare');
      const state = session.getState();
      state.set({ panel: shownPanel(state) === panel ? null : panel });
    },
  };
}
