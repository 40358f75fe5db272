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

/**
 * Pointer handlers for a palette entry. A click calls `add`. A drag sets `session.draggedItem`, and
 * the canvas takes over.
 */
export function usePaletteEntryDrag(item: PaletteChoice, add: () => void): DragOut {
  const { session } = useWorkspace();
  const press = useRef<{ readonly x: number; readonly y: number } | 'used' | null>(null);
  return {
    isDragged: useSession((state) => state.draggedItem === item),
    onPointerDown: ({ button, isPrimary, currentTarget, pointerId, clientX: x, clientY: y }) => {
      press.current = button === 0 && isPrimary ? { x, y } : null;
      if (press.current === null) return;
      // Clears selected text. The browser would otherwise drag that text and fire `pointercancel`.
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
      // Handles taps here, because browsers send no click for a tap right after a quick drag.
      if (pointerType === 'mouse' || press.current === null || press.current === 'used') return;
      press.current = 'used';
      add();
    },
    onClick: ({ detail }) => {
      // Ignores the click that follows a drag or a handled tap. A keyboard click (`detail` 0)
      // always adds.
      if (detail === 0 || press.current !== 'used') add();
      press.current = null;
    },
  };
}
