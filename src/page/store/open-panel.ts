import type { PreferencesState } from './preferences-store.ts';
import type { SessionState } from './session-store.ts';

/** Returns the preference with the width of the open panel, or null if none is open. */
export function widthOfPanel({
  mode,
  inspecting,
  bottomPanel,
}: Pick<SessionState, 'mode' | 'inspecting' | 'bottomPanel'>):
  | keyof Pick<PreferencesState, 'inspectorWidth' | 'viewWidth'>
  | null {
  const isList = bottomPanel === 'problems' || bottomPanel === 'import';
  if (mode.kind === 'compare' || inspecting || isList) return 'inspectorWidth';
  return bottomPanel === null ? null : 'viewWidth';
}
