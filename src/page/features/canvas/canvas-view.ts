import type { ReactFlowState } from '@xyflow/react';
import type { View } from './interaction/snapper.ts';

/** The visible part of the canvas. */
export function viewOf({
  transform: [x, y, zoom],
  width,
  height,
}: Pick<ReactFlowState, 'transform' | 'width' | 'height'>): View {
  return {
    rect: { x: -x / zoom, y: -y / zoom, width: width / zoom, height: height / zoom },
    zoom,
  };
}
