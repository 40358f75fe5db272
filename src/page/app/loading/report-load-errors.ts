import { localizedTexts, message } from '../../../design/model/message.ts';
import type { Workspace } from '../../platform/react/workspace.tsx';
import { NotLoaded, partCrashEvent } from '../../ui/lazy-part.tsx';

export const loadErrorTexts = localizedTexts({
  notLoaded:
    'This part of Quorate did not load. You may be offline, or Quorate may have been updated. Try again or reload the page. Your design is safe.',
  hidden: 'Part of the page crashed. Save to a file (Ctrl/Cmd+S), then reload the page.',
});

/** Reports code that crashed or could not be loaded, if no error boundary has reported it. */
export function reportLoadErrors({ session }: Workspace): void {
  addEventListener(partCrashEvent, () =>
    session.getState().notify('error', message(loadErrorTexts.hidden)),
  );
  const notLoaded = new WeakSet<Error>();
  addEventListener('vite:preloadError', ({ payload }) => notLoaded.add(payload));
  addEventListener('unhandledrejection', (event) => {
    if (!(event.reason instanceof NotLoaded) && !notLoaded.has(event.reason)) return;
    event.preventDefault();
    session.getState().notify('warning', message(loadErrorTexts.notLoaded));
  });
}
