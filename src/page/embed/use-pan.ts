import { useEffect, useState, type RefObject } from 'react';
import type { ViewTools } from './use-pan-zoom-view.ts';

/** Zoom speed of the wheel: the exponent per pixel. */
const wheelPower = 0.002;

/**
 * Pans with one pointer, and zooms with two or with Ctrl and the wheel. The wheel alone scrolls the
 * surrounding page. Returns whether a drag is in progress.
 */
export function usePan(
  frame: RefObject<HTMLElement | null>,
  move: ViewTools['move'],
  zoom: ViewTools['zoom'],
): boolean {
  const [dragging, setDragging] = useState(false);
  useEffect(() => {
    const { current: element } = frame;
    if (element === null) return undefined;
    const down = new Map<number, { x: number; y: number }>();
    const pointInFrame = ({ clientX, clientY }: { clientX: number; clientY: number }) => {
      const { left, top } = element.getBoundingClientRect();
      return { x: clientX - left, y: clientY - top };
    };
    const onDown = (event: PointerEvent): void => {
      if (event.button !== 0) return;
      element.setPointerCapture(event.pointerId);
      down.set(event.pointerId, pointInFrame(event));
      setDragging(true);
    };
    const onMove = (event: PointerEvent): void => {
      const before = down.get(event.pointerId);
      if (before === undefined) return;
      const now = pointInFrame(event);
      down.set(event.pointerId, now);
      const other = [...down].find(([id]) => id !== event.pointerId)?.[1];
      if (other === undefined) {
        move(now.x - before.x, now.y - before.y);
        return;
      }
      const distanceToOther = (point: { x: number; y: number }): number =>
        Math.max(1, Math.hypot(point.x - other.x, point.y - other.y));
      zoom(distanceToOther(now) / distanceToOther(before), {
        x: (now.x + other.x) / 2,
        y: (now.y + other.y) / 2,
      });
    };
    const onUp = ({ pointerId }: PointerEvent): void => {
      down.delete(pointerId);
      if (down.size === 0) setDragging(false);
    };
    const onWheel = (event: WheelEvent): void => {
      if (!event.ctrlKey && !event.metaKey) return;
      event.preventDefault();
      zoom(Math.exp(-event.deltaY * wheelPower), pointInFrame(event));
    };
    element.addEventListener('pointerdown', onDown);
    element.addEventListener('pointermove', onMove);
    element.addEventListener('pointerup', onUp);
    element.addEventListener('pointercancel', onUp);
    // A native listener, because React's is passive and could not stop the browser from zooming the
    // page.
    element.addEventListener('wheel', onWheel, { passive: false });
    return () => {
      element.removeEventListener('pointerdown', onDown);
      element.removeEventListener('pointermove', onMove);
      element.removeEventListener('pointerup', onUp);
      element.removeEventListener('pointercancel', onUp);
      element.removeEventListener('wheel', onWheel);
    };
  }, [frame, move, zoom]);
  return dragging;
}
