import { useCallback, useLayoutEffect, useRef, useState, type RefObject } from 'react';
import type { Position, Size } from '../../design/layout/rect.ts';
import { panView, fitDrawingToFrame, zoomView, type FrameView } from './view.ts';

export interface ViewTools {
  /** `null` until the frame is measured. */
  readonly view: FrameView | null;
  readonly move: (x: number, y: number) => void;
  /** @param at point of the frame that keeps its position. The default is the centre. */
  readonly zoom: (factor: number, at?: Position) => void;
  readonly showAll: () => void;
}

/** Fits the whole drawing into the frame, also after a resize, until the user moves or zooms. */
export function usePanZoomView(
  frame: RefObject<HTMLElement | null>,
  width: number,
  height: number,
): ViewTools {
  const [view, setView] = useState<FrameView | null>(null);
  const size = useRef<Size>({ width: 0, height: 0 });
  const touched = useRef(false);
  const showAll = useCallback((): void => {
    touched.current = false;
    setView(fitDrawingToFrame({ width, height }, size.current));
  }, [width, height]);
  useLayoutEffect(() => {
    const { current } = frame;
    if (current === null) return undefined;
    // The observer also reports the initial size.
    const observer = new ResizeObserver(() => {
      size.current = { width: current.clientWidth, height: current.clientHeight };
      if (!touched.current) showAll();
    });
    observer.observe(current);
    return () => observer.disconnect();
  }, [frame, showAll]);
  const move = useCallback((x: number, y: number): void => {
    touched.current = true;
    setView((now) => now && panView(now, x, y));
  }, []);
  const zoom = useCallback((factor: number, at?: Position): void => {
    touched.current = true;
    const middle = { x: size.current.width / 2, y: size.current.height / 2 };
    setView((now) => now && zoomView(now, factor, at ?? middle));
  }, []);
  return { view, move, zoom, showAll };
}
