import { useReactFlowStoreApi } from '@xyflow/react';
import { useEffect, type RefObject } from 'react';
import { decisionsRoom } from '../view-fit.ts';

/** The gap between a note and the edge of the canvas, in CSS pixels. */
const margin = 16;
/** Milliseconds to wait for an automatic pan or zoom of the canvas to end. */
const settling = 300;

/**
 * Pans the canvas to keep a focused note visible. A note can be far from its owner, it grows with
 * its text, and a phone's keyboard covers half of the canvas.
 *
 * @param place changes when the note moves
 */
export function useKeepNoteVisible(note: RefObject<HTMLElement | null>, place: string): void {
  const flow = useReactFlowStoreApi().optionsStore;
  useEffect(() => {
    const element = note.current;
    const canvas = flow.getState().domNode;
    if (element === null || canvas === null) return undefined;
    const panIntoView = (): void => {
      // Pans only for keyboard focus. A note that was pressed with the mouse must stay under the
      // pointer.
      if (element.querySelector(':focus-visible') === null) return;
      const [own, room] = [element.getBoundingClientRect(), canvas.getBoundingClientRect()];
      const x = panDistance(own.left - room.left, room.right - own.right);
      const y = panDistance(own.top - room.top - decisionsRoom, room.bottom - own.bottom);
      if (x !== 0 || y !== 0) void flow.getState().panBy({ x, y });
    };
    const sizes = new ResizeObserver(panIntoView);
    sizes.observe(element);
    sizes.observe(canvas);
    element.addEventListener('focusin', panIntoView);
    const timer = setTimeout(panIntoView, settling);
    return () => {
      sizes.disconnect();
      element.removeEventListener('focusin', panIntoView);
      clearTimeout(timer);
    };
  }, [flow, note, place]);
}

/**
 * How far to pan on one axis to bring a note into view. `before` and `after` are its distances to
 * the canvas edges, negative if it sticks out.
 */
function panDistance(before: number, after: number): number {
  return before < 0 ? margin - before : after < 0 ? Math.max(-before, after - margin) : 0;
}
