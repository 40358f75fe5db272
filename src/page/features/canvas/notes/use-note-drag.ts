import { useReactFlow } from '@xyflow/react';
import { useRef, useState, type DOMAttributes, type PointerEvent } from 'react';
import type { Layout } from '../../../../design/layout/layout.ts';
import type { Position } from '../../../../design/layout/rect.ts';
import { useCanvasUiStore } from '../canvas-ui.ts';
import { noteOwnerAt } from './note-owner.ts';

export interface NoteDrag {
  /** How far the note is from its place, in canvas units. */
  readonly offset: Position;
  readonly isMoving: boolean;
  /** Whether the last press was a drag, so that its click opens nothing. */
  readonly hasMoved: () => boolean;
  readonly handlers: DOMAttributes<HTMLElement>;
}

/** Distance in CSS pixels that the pointer may move during a click. */
const slack = 5;
const atRest: Position = { x: 0, y: 0 };

/** Drags a note to another owner or place with mouse, pen or finger. Escape puts it back. */
export function useNoteDrag(
  layout: Layout,
  onDrop: (owner: string | undefined, offset: Position) => void,
): NoteDrag {
  const { screenToFlowPosition, getZoom } = useReactFlow();
  const ui = useCanvasUiStore();
  const [offset, setOffset] = useState(atRest);
  const start = useRef<Position | null>(null);
  const moved = useRef(false);
  const ownerUnder = ({ clientX: x, clientY: y }: PointerEvent): string | undefined =>
    noteOwnerAt(layout, screenToFlowPosition({ x, y }));
  const offsetFrom = ({ x, y }: Position, event: PointerEvent): Position => ({
    x: (event.clientX - x) / getZoom(),
    y: (event.clientY - y) / getZoom(),
  });
  const stop = (): void => {
    start.current = null;
    setOffset(atRest);
    ui.setState({ target: undefined });
  };
  return {
    offset,
    isMoving: offset !== atRest,
    hasMoved: () => moved.current,
    handlers: {
      onPointerDown: (event) => {
        if (event.button !== 0) return;
        // A finger that rests before it drags must not open the menu of the canvas.
        event.stopPropagation();
        event.currentTarget.setPointerCapture(event.pointerId);
        start.current = { x: event.clientX, y: event.clientY };
        moved.current = false;
      },
      onPointerMove: (event) => {
        if (start.current === null) return;
        const [x, y] = [event.clientX - start.current.x, event.clientY - start.current.y];
        moved.current ||= Math.hypot(x, y) > slack;
        if (!moved.current) return;
        setOffset(offsetFrom(start.current, event));
        ui.setState({ target: ownerUnder(event) });
      },
      onPointerUp: (event) => {
        const from = start.current;
        stop();
        if (from !== null && moved.current) onDrop(ownerUnder(event), offsetFrom(from, event));
      },
      onPointerCancel: stop,
      onKeyDownCapture: (event) => {
        if (event.key === 'Escape') stop();
      },
    },
  };
}
