import { useViewportStore } from '@xyflow/react';
import { useLayoutEffect, type RefObject } from 'react';
import { zoomStepOf, textSizes } from './view/text-steps.ts';

/** Keeps text readable at every zoom. Sets styles directly, so that no shape renders again. */
export function useTextSizes(frame: RefObject<HTMLElement | null>): void {
  const step = useViewportStore((state) => zoomStepOf(state.transform[2]));
  useLayoutEffect(() => {
    const element = frame.current;
    if (element === null) return;
    const { sizes, without } = textSizes(step);
    for (const [name, size] of Object.entries(sizes)) element.style.setProperty(name, size);
    for (const [what, is] of Object.entries(without)) element.toggleAttribute(`data-${what}`, is);
  }, [frame, step]);
}
