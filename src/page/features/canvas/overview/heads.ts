import { clipText } from '../../../../format/svg.ts';
import type { Rect } from '../../../../design/layout/rect.ts';
import type { CanvasNode } from '../scene/nodes.ts';
import type { Brush } from './brush.ts';
import { iconOf, signsOf, type ShapeSign } from './signs.ts';

/** Smaller text and signs, in CSS pixels, are not painted. */
const leastText = 11;
const leastSign = 8;
/** Smallest diameter of the dot that marks a problem, in CSS pixels. */
const leastDot = 5;

/** Position and size of a shape's name and icon when zoomed out, in canvas units. */
interface Head {
  readonly size: number;
  readonly left: number;
  readonly middle: number;
  readonly icon: { readonly left: number; readonly size: number };
}

/** Must match the style sheets in view/shapes. */
export const heads: Readonly<Record<NonNullable<CanvasNode['type']>, Head>> = {
  domain: { size: 32, left: 50, middle: 17, icon: { left: 12, size: 26 } },
  host: { size: 27, left: 40, middle: 26, icon: { left: 10, size: 22 } },
  endpoint: { size: 27, left: 48, middle: 26, icon: { left: 18, size: 22 } },
  component: { size: 23, left: 42, middle: 18, icon: { left: 11, size: 22 } },
  cluster: { size: 23, left: 24, middle: 17, icon: { left: 0, size: 18 } },
};

/** Space between the signs on the right. They are as large as the icon on the left. */
const gap = 5;

/** Whether the signs of a shape are readable when they are enlarged by `scale`. */
export function readsSigns({ type }: CanvasNode, zoom: number, scale = 1): boolean {
  return heads[type ?? 'host'].icon.size * scale * zoom >= leastSign;
}

export interface HeadStyle {
  readonly ink: string;
  /** Vertical centre of the text on the canvas. */
  readonly middle: number;
  /** Size relative to the usual one for this kind of shape. */
  readonly scale: number;
  /** Colour around the text, which separates it from lines. */
  readonly halo?: string;
}

/** Paints the icon, name and signs of a shape, as far as they are readable. */
export function paintIconAndName(
  brush: Brush,
  node: CanvasNode,
  rect: Rect,
  style: HeadStyle,
): void {
  const { context, zoom, colour, fonts } = brush;
  const { scale, middle } = style;
  const { size, left, icon } = heads[node.type ?? 'host'];
  const right = paintSigns(brush, node, rect, style);
  if (size * scale * zoom < leastText) return;
  context.strokeStyle = colour(style.ink === '--color-text' ? '--color-text-muted' : style.ink);
  strokeSign(brush, iconOf(node), rect.x + icon.left * scale, middle, icon.size * scale, 24);
  context.font = `600 ${size * scale}px ${fonts}`;
  context.textBaseline = 'middle';
  context.fillStyle = colour(style.ink);
  const x = rect.x + left * scale;
  const name = clipText(node.data.name, right - x - gap, size * scale);
  if (style.halo !== undefined) {
    context.lineJoin = 'round';
    context.lineWidth = (size * scale) / 3;
    context.strokeStyle = brush.ground(style.halo);
    context.strokeText(name, x, middle);
  }
  context.fillText(name, x, middle);
  const gone = node.data.mark === 'removed' || node.data.played?.fate === 'failed';
  if (gone) context.fillRect(x, middle, context.measureText(name).width, (size * scale) / 12);
}

/** Returns the right edge of the space for the name. */
function paintSigns(brush: Brush, node: CanvasNode, rect: Rect, style: HeadStyle): number {
  const { zoom } = brush;
  const { middle, scale } = style;
  const size = heads[node.type ?? 'host'].icon.size * scale;
  let right = rect.x + rect.width - 10 * scale;
  if (!readsSigns(node, zoom, scale)) {
    paintDot(brush, node, right - size / 2, middle);
    return right;
  }
  for (const each of signsOf(node)) {
    if ('words' in each) right -= paintWords(brush, each, right, middle, size);
    else {
      brush.context.fillStyle = brush.ground('--color-surface');
      brush.context.beginPath();
      brush.context.arc(right - size / 2, middle, size * 0.6, 0, 2 * Math.PI);
      brush.context.fill();
      brush.context.strokeStyle = brush.colour(each.ink);
      strokeSign(brush, each.strokes, right - size, middle, size);
      right -= size;
    }
    right -= gap * scale;
  }
  return right;
}

const paths = new Map<string, Path2D>();

/** Strokes an icon in the current colour. `field` is the width and height of its drawing. */
function strokeSign(
  { context }: Brush,
  strokes: string,
  left: number,
  middle: number,
  size: number,
  field = 16,
): void {
  const path = paths.get(strokes) ?? new Path2D(strokes);
  paths.set(strokes, path);
  context.save();
  context.translate(left, middle - size / 2);
  context.scale(size / field, size / field);
  context.setLineDash([]);
  context.lineWidth = field / 11;
  context.stroke(path);
  context.restore();
}

/** Returns the width. */
function paintWords(
  { context, colour, ground, fonts }: Brush,
  { words, ink, fill, edge, struck = false }: Extract<ShapeSign, { words: unknown }>,
  right: number,
  middle: number,
  height: number,
): number {
  context.font = `600 ${height * 0.85}px ${fonts}`;
  context.textBaseline = 'middle';
  const letters = context.measureText(words).width;
  const width = letters + height * 0.6;
  context.beginPath();
  context.roundRect(right - width, middle - height / 2, width, height, height / 2);
  context.fillStyle = ground(fill);
  context.fill();
  context.strokeStyle = colour(edge);
  context.lineWidth = height / 20;
  context.setLineDash([]);
  context.stroke();
  context.fillStyle = colour(ink);
  const left = right - width + height * 0.3;
  context.fillText(words, left, middle);
  if (struck) context.fillRect(left, middle, letters, height / 12);
  return width;
}

/** Marks a problem when no sign is readable: a disc for an error, a triangle for a warning. */
export function paintDot(
  { context, zoom, colour }: Brush,
  { data }: CanvasNode,
  x: number,
  y: number,
): void {
  if (data.severity === undefined || data.severity === 'info') return;
  const size = Math.max(10, leastDot / 2 / zoom);
  context.beginPath();
  if (data.severity === 'warning') {
    context.moveTo(x, y - size);
    context.lineTo(x + size, y + size * 0.8);
    context.lineTo(x - size, y + size * 0.8);
    context.closePath();
  } else context.arc(x, y, size, 0, 2 * Math.PI);
  context.fillStyle = colour(`--color-${data.severity}-solid`);
  context.fill();
}
