import { useLayoutEffect, useState, useSyncExternalStore, type RefObject } from 'react';

/** More would leave no room for the sentence. Problems has them all. */
const mostButtons = 3;

function onResize(changed: () => void): () => void {
  window.addEventListener('resize', changed);
  return () => window.removeEventListener('resize', changed);
}

/**
 * How many buttons for answers the bar can show without cutting the text in `sentenceRef`. At
 * least one. It removes buttons before the browser paints, and starts again when `words` change.
 */
export function useAnswerRoom(sentenceRef: RefObject<HTMLElement | null>, words: string): number {
  const key = `${useSyncExternalStore(onResize, () => window.innerWidth)} ${words}`;
  const [measured, setMeasured] = useState({ key, room: mostButtons });
  const room = measured.key === key ? measured.room : mostButtons;
  useLayoutEffect(() => {
    const { scrollHeight = 0, clientHeight = 0 } = sentenceRef.current ?? {};
    if (room > 1 && scrollHeight > clientHeight + 1) setMeasured({ key, room: room - 1 });
  }, [sentenceRef, key, room]);
  return room;
}
