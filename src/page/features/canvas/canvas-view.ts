import type { ReactFlowState } from '@xyflow/react';
import type { VisibleArea } from './interaction/snapper.ts';

/** The visible part of the canvas. */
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
