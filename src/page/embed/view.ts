import type { Size, Position } from '../../design/layout/rect.ts';

/** Position of the drawing in its frame: scaled, then moved by `x` and `y` CSS pixels. */
export interface FrameView {
  readonly x: number;
  readonly y: number;
  readonly scale: number;
}

const scales = { least: 0.05, most: 2 };
/** Free space around the drawing, in CSS pixels. */
const margin = 20;

/** Fits the whole drawing into the frame, without enlarging it. */
export function fitDrawingToFrame(drawing: Size, { width, height }: Size): FrameView {
  const room = { width: width - 2 * margin, height: height - 2 * margin };
  const scale = clampScale(Math.min(1, room.width / drawing.width, room.height / drawing.height));
  return {
    scale,
    x: (width - drawing.width * scale) / 2,
    y: (height - drawing.height * scale) / 2,
  };
}

/** Changes the scale and keeps the point `at` of the frame in place. */
export function zoomView({ x, y, scale }: FrameView, factor: number, at: Position): FrameView {
  const next = clampScale(scale * factor);
  const change = next / scale;
  return { scale: next, x: at.x - (at.x - x) * change, y: at.y - (at.y - y) * change };
}

export function panView(view: FrameView, x: number, y: number): FrameView {
  return { ...view, x: view.x + x, y: view.y + y };
}

function clampScale(scale: number): number {
  return Math.min(scales.most, Math.max(scales.least, Number.isFinite(scale) ? scale : 1));
}
