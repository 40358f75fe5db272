import type { Rect } from '../../../../design/layout/rect.ts';
import type { VisibleArea } from '../canvas-view.ts';
import type { PaintResources } from './ink.ts';
import type { Brush } from './brush.ts';
import { containsRect } from './placed.ts';

/** A painted part of the canvas. It is larger than the view, so that panning needs no repaint. */
export interface PaintedSheet {
  readonly rect: Rect;
  /** Zoom level that it was painted for. */
  readonly zoom: number;
}

/** Extra area on each side, as a share of the view. */
const ahead = 0.4;
/** Space for arches and frames around the drawing, in canvas units. */
const around = 60;
/** Enlarged by more than this, a sheet looks too coarse and must be repainted at once. */
const coarse = 1.6;

export function sheetFor({ rect, zoom }: VisibleArea, bounds: Rect): PaintedSheet {
  const wide = {
    x: rect.x - ahead * rect.width,
    y: rect.y - ahead * rect.height,
    width: (1 + 2 * ahead) * rect.width,
    height: (1 + 2 * ahead) * rect.height,
  };
  return { rect: coveredArea(wide, bounds), zoom };
}

/** Whether a sheet can be shown in a view, at least for a moment. */
export function canShowSheet(
  sheet: PaintedSheet,
  { rect, zoom }: VisibleArea,
  bounds: Rect,
): boolean {
  return zoom / sheet.zoom < coarse && containsRect(sheet.rect, coveredArea(rect, bounds));
}

/** The part of an area that the drawing covers, with some space around it. */
export function coveredArea(a: Rect, bounds: Rect): Rect {
  const left = Math.max(a.x, bounds.x - around);
  const top = Math.max(a.y, bounds.y - around);
  const right = Math.min(a.x + a.width, bounds.x + bounds.width + around);
  const bottom = Math.min(a.y + a.height, bounds.y + bounds.height + around);
  // The area is outside the drawing.
  if (right <= left || bottom <= top) return { x: bounds.x, y: bounds.y, width: 1, height: 1 };
  return { x: left, y: top, width: right - left, height: bottom - top };
}

/**
 * Paints a sheet at the resolution of the screen and positions it. With `parts`, only these are
 * repainted.
 */
export function paintSheet(
  canvas: HTMLCanvasElement,
  { rect, zoom }: PaintedSheet,
  ink: PaintResources,
  paint: (brush: Brush) => void,
  parts?: readonly Rect[],
): void {
  const context = canvas.getContext('2d');
  if (context === null) return;
  const scale = zoom * devicePixelRatio;
  const width = Math.max(1, Math.ceil(rect.width * scale));
  const height = Math.max(1, Math.ceil(rect.height * scale));
  if (canvas.width !== width || canvas.height !== height) Object.assign(canvas, { width, height });
  Object.assign(canvas.style, {
    transform: `translate(${rect.x}px, ${rect.y}px)`,
    width: `${width / scale}px`,
    height: `${height / scale}px`,
  });
  context.setTransform(scale, 0, 0, scale, -rect.x * scale, -rect.y * scale);
  context.save();
  context.beginPath();
  for (const part of parts ?? [rect]) context.rect(part.x, part.y, part.width, part.height);
  if (parts !== undefined) context.clip();
  context.clearRect(rect.x - 1, rect.y - 1, rect.width + 2, rect.height + 2);
  paint({ ...ink, context, zoom });
  context.restore();
}
