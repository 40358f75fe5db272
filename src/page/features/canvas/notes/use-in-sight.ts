import { useStoreApi } from '@xyflow/react';
import { useEffect, type RefObject } from 'react';

/** Between a note and the edge of the canvas, in CSS pixels. */
const margin = 16;
/** The canvas may still be moving by itself for so many milliseconds. */
const settling = 300;

/**
 * Keeps a note in sight while it has the focus. Its place can be far from its owner, it grows with
 * its text, and the keyboard of a phone takes half of the canvas.
 * @param place changes when the note moves
 */
export function useInSight(note: RefObject<HTMLElement | null>, place: string): void {
  const flow = useStoreApi();
  useEffect(() => {
    const element = note.current;
    const canvas = flow.getState().domNode;
    if (element === null || canvas === null) return undefined;
    const show = (): void => {
      // A note that the mouse has pressed must stay under it.
      if (element.querySelector(':focus-visible') === null) return;
      const [own, room] = [element.getBoundingClientRect(), canvas.getBoundingClientRect()];
      const x = shift(own.left - room.left, room.right - own.right);
      const y = shift(own.top - room.top, room.bottom - own.bottom);
      if (x !== 0 || y !== 0) void flow.getState().panBy({ x, y });
    };
    const sizes = new ResizeObserver(show);
    sizes.observe(element);
    sizes.observe(canvas);
    element.addEventListener('focusin', show);
    const timer = setTimeout(show, settling);
    return () => {
      sizes.disconnect();
      element.removeEventListener('focusin', show);
      clearTimeout(timer);
    };
  }, [flow, note, place]);
}

/** How far to move something that has so much room before and after it. */
function shift(before: number, after: number): number {
  return before < 0 ? margin - before : after < 0 ? Math.max(-before, after - margin) : 0;
}
