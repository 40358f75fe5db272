import { useLayoutEffect, useState, useSyncExternalStore, type RefObject } from 'react';

function onResize(changed: () => void): () => void {
  window.addEventListener('resize', changed);
  return () => window.removeEventListener('resize', changed);
}

/**
 * Returns how many optional parts fit beside the sentence in `sentenceRef`, from `most` down to
 * `least`. The count falls before the browser paints, as long as the bar is higher than usual. It
 * starts again when `words` change. If `least` parts are still too many, the bar stays higher.
 */
export function useCountThatFitsLine(
  sentenceRef: RefObject<HTMLElement | null>,
  words: string,
  { least, most }: { readonly least: number; readonly most: number },
): number {
  const key = `${useSyncExternalStore(onResize, () => window.innerWidth)} ${words}`;
  const [measured, setMeasured] = useState({ key, room: most });
  const room = measured.key === key ? measured.room : most;
  useLayoutEffect(() => {
    const bar = sentenceRef.current?.closest('[data-grows]');
    if (!bar || room <= least) return;
    const style = getComputedStyle(bar);
    const usualHeight = Number.parseFloat(
      style.getPropertyValue('--line-limit') || style.minHeight,
    );
    if (bar.clientHeight > usualHeight + 1) setMeasured({ key, room: room - 1 });
  }, [sentenceRef, key, room, least]);
  return room;
}
