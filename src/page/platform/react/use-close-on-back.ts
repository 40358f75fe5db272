import { useEffect, useEffectEvent } from 'react';

/** The state of the history entry that stands for an open view. */
const viewEntry = 'view';
let leaving: ReturnType<typeof setTimeout> | undefined;

/** Makes the browser's Back close a view that fills the window, instead of leaving the page. */
export function useCloseOnBack(close: () => void): void {
  const onBack = useEffectEvent(close);
  useEffect(() => {
    // Going back to an address with a share link would open that link again.
    if (location.hash !== '') return undefined;
    clearTimeout(leaving);
    if (history.state !== viewEntry) history.pushState(viewEntry, '');
    const listener = (): void => onBack();
    addEventListener('popstate', listener);
    return () => {
      removeEventListener('popstate', listener);
      // Removes the entry later, because strict mode runs this effect again at once.
      leaving = setTimeout(() => history.state === viewEntry && history.back());
    };
  }, []);
}
