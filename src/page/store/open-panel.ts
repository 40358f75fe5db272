import type { PanelId, SessionState } from './session-store.ts';

/** `slim` is as wide as a form, `wide` takes about half of the page, and `full` all of it. */
export type PanelSize = 'slim' | 'wide' | 'full';

export const panelSizes: Readonly<Record<PanelId, PanelSize>> = {
  problems: 'slim',
  import: 'slim',
  'what-if': 'slim',
  hosts: 'wide',
  mermaid: 'wide',
  analysis: 'wide',
  settings: 'wide',
  files: 'full',
};

type Panels = Pick<SessionState, 'mode' | 'inspecting' | 'panel'>;

/** The one thing that is open beside the canvas, if any. */
export function shownPanel({
  mode,
  inspecting,
  panel,
}: Panels): PanelId | 'inspector' | 'changes' | null {
  if (mode.kind === 'compare') return 'changes';
  return inspecting ? 'inspector' : panel;
}

export function shownSize(state: Panels): PanelSize | null {
  const shown = shownPanel(state);
  if (shown === null) return null;
  return shown === 'inspector' || shown === 'changes' ? 'slim' : panelSizes[shown];
}

/** The width of a panel in CSS pixels. Null if the panel covers the canvas. */
export function panelWidth(size: PanelSize, pageWidth: number): number | null {
  if (size === 'slim') return 320;
  if (size === 'full' || pageWidth < 1000) return null;
  return pageWidth < 1440 ? Math.round(pageWidth / 2) : 752;
}
