import { useCallback, useEffect, useRef } from 'react';
import { useWorkspace } from './workspace.tsx';

/**
 * Highlights elements on the canvas while the pointer is on a related control. The highlight also
 * ends when the control is removed, because a removed element gets no `pointerleave` event.
 */
export function useHighlight(ids: readonly string[]): (on: boolean) => void {
  const { session } = useWorkspace();
  const pointed = useRef(false);
  useEffect(
    () => () => {
      if (pointed.current) session.getState().set({ highlighted: new Set() });
    },
    [session],
  );
  return useCallback(
    (on) => {
      if (pointed.current === on) return;
      pointed.current = on;
      session.getState().set({ highlighted: new Set(on ? ids : []) });
    },
    [ids, session],
  );
}
