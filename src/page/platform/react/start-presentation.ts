import type { SessionStore } from '../../store/session-store.ts';
import type { AskedSlide } from '../../store/open-dialog.ts';

/**
 * Opens the slides full screen, starting with the scenario `at`. The browser allows full screen
 * only after a click. If it refuses, the window is used.
 */
export function startPresentation(session: SessionStore, at?: AskedSlide): void {
  void document.documentElement.requestFullscreen?.().catch(() => undefined);
  session.getState().set({ dialog: { id: 'presentation', at } });
}
