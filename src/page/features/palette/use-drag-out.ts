import { useRef, type MouseEvent, type PointerEvent } from 'react';
import { useSession, useWorkspace } from '../../platform/react/workspace.tsx';
import type { PaletteChoice } from '../../store/session-store.ts';

/** Distance in CSS pixels that a mouse or a finger may move during a click. */
const slack = { mouse: 4, finger: 10 };

export interface DragOut {
  readonly isDragged: boolean;
  readonly onPointerDown: (event: PointerEvent) => void;
  readonly onPointerMove: (event: PointerEvent) => void;
  readonly onPointerUp: (event: PointerEvent) => void;
  readonly onClick: (event: MouseEvent) => void;
}

/** Tells a click on a palette entry from the start of a drag, which the canvas then follows. */
export function useDragOut(item: PaletteChoice, add: () => void): DragOut {
  const { session } = useWorkspace();
  const press = useRef<{ readonly x: number; readonly y: number } | 'used' | null>(null);
  return {
    isDragged: useSession((state) => state.draggedItem === item),
    onPointerDown: ({ button, isPrimary, currentTarget, pointerId, clientX: x, clientY: y }) => {
      press.current = button === 0 && isPrimary ? { x, y } : null;
      if (press.current === null) return;
      // The browser would drag selected text instead, and cancel the pointer.
      getSelection()?.removeAllRanges();
      currentTarget.setPointerCapture(pointerId);
    },
    onPointerMove: ({ currentTarget, pointerId, pointerType, clientX, clientY }) => {
      const { current: from } = press;
      if (from === null || from === 'used' || !currentTarget.hasPointerCapture(pointerId)) return;
      const way = Math.hypot(clientX - from.x, clientY - from.y);
      if (way < (pointerType === 'mouse' ? slack.mouse : slack.finger)) return;
      press.current = 'used';
      session.getState().set({ draggedItem: item });
    },
    onPointerUp: ({ pointerType }) => {
      // Browsers send no click for a tap that closely follows a quick drag.
      if (pointerType === 'mouse' || press.current === null || press.current === 'used') return;
      press.current = 'used';
      add();
    },
    onClick: ({ detail }) => {
      // A drag with the mouse ends in a click too. That of a key has no count.
      if (detail === 0 || press.current !== 'used') add();
      press.current = null;
    },
  };
}
