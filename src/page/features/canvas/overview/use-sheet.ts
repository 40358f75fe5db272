import { useStoreApi } from '@xyflow/react';
import { useEffect, useState } from 'react';
import type { Rect } from '../../../../design/layout/rect.ts';
import { containsRect } from './placed.ts';
import { canShowSheet, sheetFor, type PaintedSheet } from './sheet.ts';
import { visibleAreaOf, type VisibleArea } from '../canvas-view.ts';

/** Milliseconds without movement after which the view is at rest. */
const rest = 120;

export interface DrawnSheet {
  readonly sheet: PaintedSheet;
  /** The view when it last came to rest, or before it left the sheet. */
  readonly view: VisibleArea;
}

/**
 * The part of the canvas to draw. It is larger than the view, so that it changes only when the view
 * leaves it or comes to rest elsewhere.
 */
export function useSheet(on: boolean, bounds: Rect): DrawnSheet {
  const flow = useStoreApi();
  const [drawn, setDrawn] = useState(() => drawnFor(visibleAreaOf(flow.getState()), bounds));
  useEffect(() => {
    if (!on) return undefined;
    let timer: ReturnType<typeof setTimeout> | undefined;
    const renew = (): void =>
      setDrawn((last) => drawnFor(visibleAreaOf(flow.getState()), bounds, last.sheet));
    renew();
    const stop = flow.subscribe((now, before) => {
      if (now.transform === before.transform && now.width === before.width) return;
      clearTimeout(timer);
      timer = setTimeout(renew, rest);
      const view = visibleAreaOf(now);
      setDrawn((last) => (canShowSheet(last.sheet, view, bounds) ? last : drawnFor(view, bounds)));
    });
    return () => {
      clearTimeout(timer);
      stop();
    };
  }, [on, flow, bounds]);
  return drawn;
}

/** Keeps the last sheet if a new one would be the same. */
function drawnFor(view: VisibleArea, bounds: Rect, last?: PaintedSheet): DrawnSheet {
  const sheet = sheetFor(view, bounds);
  const same =
    last !== undefined &&
    last.zoom === sheet.zoom &&
    containsRect(last.rect, sheet.rect) &&
    containsRect(sheet.rect, last.rect);
  return { sheet: same ? last : sheet, view };
}
