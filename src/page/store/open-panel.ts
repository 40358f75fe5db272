import type { PreferencesState } from './preferences-store.ts';
import type { SessionState } from './session-store.ts';

/** Returns the preference with the width of the open panel, or null if none is open. */
export function widthOfPanel({
  mode,
  inspecting,
  panel,
}: Pick<SessionState, 'mode' | 'inspecting' | 'panel'>):
  | keyof Pick<PreferencesState, 'inspectorWidth' | 'viewWidth'>
  | null {
  const isList = panel === 'problems' || panel === 'import';
  if (mode.kind === 'compare' || inspecting || isList) return 'inspectorWidth';
  return panel === null ? null : 'viewWidth';
}
