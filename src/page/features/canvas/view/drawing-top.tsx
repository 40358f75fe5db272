import { useStore } from '@xyflow/react';
import { useLayoutEffect } from 'react';

/** Tells the page where the drawing begins, so that the answer of “What if” can be right above it. */
export function DrawingTop({ top }: { top: number }): null {
  const stage = useStore(({ domNode }) => domNode?.closest<HTMLElement>('[data-region]'));
  const onScreen = useStore(({ transform: [, y, zoom] }) => Math.round(top * zoom + y));
  useLayoutEffect(
    () => stage?.style.setProperty('--drawing-top', `${onScreen}px`),
    [stage, onScreen],
  );
  return null;
}
