import { useStore } from '@xyflow/react';
import { useLayoutEffect, useRef, type RefObject } from 'react';
import { zoomStepOf, textSizes } from './view/text-steps.ts';

/** Milliseconds without a new step after which a zoom has ended. */
const rest = 120;

/**
 * Keeps text readable at every zoom. Sets styles directly, so that no shape renders again.
 * @param isLarge new sizes then take longer than a frame, so they wait for the end of a zoom
 */
export function useTextSizes(frame: RefObject<HTMLElement | null>, isLarge: boolean): void {
  const step = useStore((state) => zoomStepOf(state.transform[2]));
  const changed = useRef(-Infinity);
  useLayoutEffect(() => {
    const element = frame.current;
    if (element === null) return undefined;
    const apply = (): void => {
      const { sizes, without } = textSizes(step);
      for (const [name, size] of Object.entries(sizes)) element.style.setProperty(name, size);
      for (const [what, is] of Object.entries(without)) element.toggleAttribute(`data-${what}`, is);
    };
    const isZooming = performance.now() - changed.current < rest;
    changed.current = performance.now();
    if (isLarge && isZooming) {
      const timer = setTimeout(apply, rest);
      return () => clearTimeout(timer);
    }
    apply();
    return undefined;
  }, [frame, step, isLarge]);
}
