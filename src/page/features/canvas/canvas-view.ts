import type { ReactFlowState } from '@xyflow/react';
import type { Rect } from '../../../design/layout/rect.ts';

/** The visible part of the canvas. */
export interface VisibleArea {
  /** In canvas units. */
  readonly rect: Rect;
  readonly zoom: number;
}

export function visibleAreaOf({
  transform: [x, y, zoom],
  width,
  height,
}: Pick<ReactFlowState, 'transform' | 'width' | 'height'>): VisibleArea {
  return {
    rect: { x: -x / zoom, y: -y / zoom, width: width / zoom, height: height / zoom },
    zoom,
  };
}
