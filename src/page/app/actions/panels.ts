import {
  Activity,
  FileCode2,
  Grid3x3,
  ListChecks,
  ListTree,
  Maximize2,
  PanelBottom,
  PanelLeft,
  PanelRight,
  SlidersHorizontal,
  Workflow,
  type LucideIcon,
} from 'lucide-react';
import type { ActionRow, ActionRows } from '../../platform/react/actions.tsx';
import { isNarrow } from '../../platform/react/narrow.ts';
import { showSettings } from '../../platform/react/show-settings.ts';
import { shownPanel, type PanelId, type SessionState } from '../../store/session-store.ts';
import { goToRegion } from '../regions.ts';

export const panels = {
  'toggle-palette': {
    icon: PanelLeft,
    shortcuts: ['8'],
    isChecked: ({ preferences, session }) =>
      isNarrow() ? session.getState().sheet === 'palette' : preferences.getState().paletteOpen,
    run: ({ preferences, session }) => {
      if (isNarrow()) {
        const { sheet, set } = session.getState();
        set({ sheet: sheet === 'palette' ? null : 'palette' });
      } else {
        const { paletteOpen, set } = preferences.getState();
        set({ paletteOpen: !paletteOpen });
      }
    },
  },
  // Shows the properties of the selection, or without one those of the design.
  'toggle-inspector': {
    icon: PanelRight,
    shortcuts: ['9'],
    isChecked: ({ session }) => {
      const { sheet, inspecting } = session.getState();
      return isNarrow() ? sheet === 'inspector' : inspecting;
    },
    run: ({ session }) => {
      const { sheet, inspecting, set } = session.getState();
      if (isNarrow()) set({ sheet: sheet === 'inspector' ? null : 'inspector' });
      else set({ inspecting: !inspecting, bottomMaximised: false });
    },
  },
  // Shows the properties of the design, whatever is selected.
  'show-settings': {
    icon: SlidersHorizontal,
    isChecked: ({ session }) => showsSettings(session.getState()),
    run: ({ session }) => {
      const state = session.getState();
      if (!showsSettings(state)) showSettings(session);
      else state.set(isNarrow() ? { sheet: null } : { inspecting: false });
    },
  },
  // Closes whatever panel is open, or opens the last one.
  'toggle-bottom': {
    icon: PanelBottom,
    shortcuts: ['0'],
    isChecked: ({ session }) => shownPanel(session.getState()) !== null,
    run: ({ session }) => {
      const state = session.getState();
      const open = shownPanel(state) === null;
      state.set({
        panel: open ? state.lastPanel : null,
        inspecting: false,
        bottomMaximised: false,
      });
    },
  },
  // Extends the panel over the canvas, for a large picture or file, and back.
  'maximise-bottom': {
    icon: Maximize2,
    isChecked: ({ session }) => session.getState().bottomMaximised,
    run: ({ session }) => {
      const { panel, bottomMaximised, set } = session.getState();
      set({ panel: panel ?? 'problems', bottomMaximised: !bottomMaximised });
    },
  },
  'show-problems': togglesPanel('problems', ListChecks, '1'),
  'show-hosts': togglesPanel('hosts', ListTree, '2'),
  'show-analysis': togglesPanel('analysis', Activity, '3'),
  // Opens one section of the analysis.
  'show-failures': {
    icon: Grid3x3,
    shortcuts: ['4'],
    isChecked: ({ session }) => showsFailures(session.getState()),
    run: ({ session }) => {
      const state = session.getState();
      if (showsFailures(state)) state.set({ panel: null, bottomMaximised: false });
      else state.set({ panel: 'analysis', analysisSection: 'failures' });
    },
  },
  'show-mermaid': togglesPanel('mermaid', Workflow, '5'),
  'show-files': togglesPanel('files', FileCode2, '6'),
  // These move the focus to another part of the page. F6 alone belongs to the browser.
  'next-region': { shortcuts: ['Mod+F6'], worksInText: true, run: () => goToRegion(1) },
  'previous-region': { shortcuts: ['Mod+Shift+F6'], worksInText: true, run: () => goToRegion(-1) },
} satisfies ActionRows;

function showsSettings({ sheet, inspecting, selection }: SessionState): boolean {
  return selection.size === 0 && (isNarrow() ? sheet === 'inspector' : inspecting);
}

function showsFailures(state: SessionState): boolean {
  return shownPanel(state) === 'analysis' && state.analysisSection === 'failures';
}

/** Opens a panel below the canvas, or closes it if it is already open. */
function togglesPanel(panel: PanelId, icon: LucideIcon, shortcut: string): ActionRow {
  return {
    icon,
    shortcuts: [shortcut],
    isChecked: ({ session }) => shownPanel(session.getState()) === panel,
    run: ({ session }) => {
      const { set } = session.getState();
      if (shownPanel(session.getState()) === panel) {
        set({ panel: null, bottomMaximised: false });
      } else {
        // Half a phone has no room for a text above its picture.
        set({
          panel: panel,
          ...(panel === 'mermaid' && isNarrow() && { bottomMaximised: true }),
        });
      }
    },
  };
}
