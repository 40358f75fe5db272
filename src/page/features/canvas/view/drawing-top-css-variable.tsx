import { useOptionsStore, useViewportStore } from '@xyflow/react';
import { useLayoutEffect } from 'react';

/**
 * Sets `--drawing-top` to the screen y of the drawing, so that CSS can put the “What if” answer
 * right above it.
 */
export function DrawingTopCssVariable({ top }: { top: number }): null {
  const stage = useOptionsStore(({ domNode }) => domNode?.closest<HTMLElement>('[data-region]'));
  const onScreen = useViewportStore(({ transform: [, y, zoom] }) => Math.round(top * zoom + y));
  useLayoutEffect(
    () => stage?.style.setProperty('--drawing-top', `${onScreen}px`),
    [stage, onScreen],
  );
  return null;
}
