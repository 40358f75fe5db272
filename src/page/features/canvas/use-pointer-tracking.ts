import { useEffect, useRef, type FocusEvent, type PointerEvent } from 'react';
import { domainAtPoint, hostAtPoint } from '../../../design/layout/hit.ts';
import type { Position } from '../../../design/layout/rect.ts';
import { useWorkspace } from '../../platform/react/workspace.tsx';
import type { Scene } from './scene/use-scene.ts';

interface PointerWatch {
  readonly onPointerMove: (event: PointerEvent) => void;
  readonly onPointerLeave: (event: PointerEvent) => void;
  readonly onFocus: (event: FocusEvent) => void;
}

/**
 * Provides the position of the pointer and the element under it. A move only stores the position.
 * The element is looked up on request.
 */
export function usePointerTracking(
  { layout }: Scene,
  toCanvas: (event: { clientX: number; clientY: number }) => Position,
): PointerWatch {
  const { session } = useWorkspace();
  const last = useRef<{ clientX: number; clientY: number } | undefined>(undefined);
  const shown = useRef(layout);
  useEffect(() => {
    shown.current = layout;
  }, [layout]);
  useEffect(() => {
    session.getState().set({
      pointer: () => {
        if (last.current === undefined) return undefined;
        const point = toCanvas(last.current);
        const { clientX: x, clientY: y } = last.current;
        return {
          point,
          client: { x, y },
          host: hostAtPoint(shown.current, point),
          domain: domainAtPoint(shown.current, point),
        };
      },
    });
    return () => session.getState().set({ pointer: null });
  }, [session, toCanvas]);
  return {
    onPointerMove: ({ clientX, clientY }) => {
      last.current = { clientX, clientY };
    },
    onFocus: ({ target }) => {
      // The keyboard moved the focus to a shape. Ignore the resting pointer until it moves again.
      if (target.matches('.react-flow__node:focus-visible')) last.current = undefined;
    },
    onPointerLeave: ({ relatedTarget }) => {
      // Keep the position while the canvas menu is open: its actions apply to where it was opened.
      if (relatedTarget instanceof Element && relatedTarget.closest('[role=menu]') !== null) return;
      last.current = undefined;
    },
  };
}
