import { useRef, type DOMAttributes } from 'react';

/** CSS pixels that a finger must move sideways for a swipe. */
const shortestSwipe = 48;

/**
 * Returns the handlers for an element that calls `onSwipe` with 1 after a swipe to the left, and with
 * -1 after one to the right. Its `touch-action` must leave out `pan-x`, or the browser takes the swipe.
 */
export function useSwipe(onSwipe: (step: 1 | -1) => void): DOMAttributes<HTMLElement> {
  const from = useRef<{ x: number; y: number } | null>(null);
  return {
    onPointerDown: ({ pointerType, isPrimary, clientX: x, clientY: y }) => {
      // A mouse selects text, and a second finger begins a pinch.
      from.current = pointerType !== 'mouse' && isPrimary ? { x, y } : null;
    },
    onPointerUp: ({ clientX, clientY }) => {
      if (from.current === null) return;
      const [across, down] = [clientX - from.current.x, clientY - from.current.y];
      from.current = null;
      if (Math.abs(across) > Math.max(shortestSwipe, Math.abs(down))) onSwipe(across < 0 ? 1 : -1);
    },
  };
}
