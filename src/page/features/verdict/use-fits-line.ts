import { useLayoutEffect, useState, useSyncExternalStore, type RefObject } from 'react';

function onResize(changed: () => void): () => void {
  window.addEventListener('resize', changed);
  return () => window.removeEventListener('resize', changed);
}

/**
 * Whether the buttons fit beside the sentence in `sentenceRef`. It turns false before the browser
 * paints, if the bar is higher than usual. It tries again when `words` or the window change.
 */
export function useFitsLine(sentenceRef: RefObject<HTMLElement | null>, words: string): boolean {
  const key = `${useSyncExternalStore(onResize, () => window.innerWidth)} ${words}`;
  const [tooLong, setTooLong] = useState<string>();
  useLayoutEffect(() => {
    const bar = sentenceRef.current?.closest('[data-grows]');
    if (!bar) return;
    const style = getComputedStyle(bar);
    const usualHeight = Number.parseFloat(
      style.getPropertyValue('--line-limit') || style.minHeight,
    );
    // The row with the network needs is there whether or not the buttons fit.
    const needs = bar.querySelector('[data-needs]')?.clientHeight ?? 0;
    if (bar.clientHeight - needs > usualHeight + 1) setTooLong(key);
  }, [sentenceRef, key]);
  return tooLong !== key;
}
