import { useOptionsStore, useReactFlow } from '@xyflow/react';
import { useEffect } from 'react';
import type { Position } from '../../../design/layout/rect.ts';

/**
 * Zooms and pans for a pinch with a finger on a draggable shape. React Flow gives the touches there
 * only to the drag of that shape.
 */
export function usePinchOnShapes(least: number, most: number, onViewMoved: () => void): void {
  const flow = useReactFlow();
  const domNode = useOptionsStore((state) => state.domNode);
  useEffect(() => {
    if (domNode === null) return undefined;
    /** `held` is the point of the drawing that stays between the fingers. */
    let pinch: { held: Position; zoomPerPixel: number } | undefined;
    const start = ({ touches }: TouchEvent): void => {
      const span = Array.from(touches).some(isOnDraggableShape) ? spanOf(touches) : undefined;
      pinch = span && {
        held: flow.screenToFlowPosition(span),
        zoomPerPixel: flow.getZoom() / span.length,
      };
    };
    const move = (event: TouchEvent): void => {
      if (pinch === undefined) return;
      // React Flow would pan with a finger that is beside the shapes.
      if (!isOnDraggableShape(event)) event.stopPropagation();
      const span = spanOf(event.touches);
      if (span === undefined) return;
      const zoom = Math.min(most, Math.max(least, span.length * pinch.zoomPerPixel));
      const { left, top } = domNode.getBoundingClientRect();
      const { x, y } = pinch.held;
      void flow.setViewport({ x: span.x - left - x * zoom, y: span.y - top - y * zoom, zoom });
      onViewMoved();
    };
    const heard = new AbortController();
    const options = { capture: true, passive: true, signal: heard.signal };
    domNode.addEventListener('touchstart', start, options);
    domNode.addEventListener('touchmove', move, options);
    return () => heard.abort();
  }, [domNode, flow, least, most, onViewMoved]);
}

function isOnDraggableShape({ target }: { target: EventTarget | null }): boolean {
  return target instanceof Element && target.closest('.react-flow__node.draggable') !== null;
}

/** The middle between the first two fingers, and their distance. */
function spanOf(touches: TouchList): (Position & { length: number }) | undefined {
  const [one, other] = Array.from(touches);
  if (one === undefined || other === undefined) return undefined;
  return {
    x: (one.clientX + other.clientX) / 2,
    y: (one.clientY + other.clientY) / 2,
    length: Math.max(1, Math.hypot(one.clientX - other.clientX, one.clientY - other.clientY)),
  };
}
