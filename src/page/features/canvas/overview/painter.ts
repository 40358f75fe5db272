import type { Rect } from '../../../../design/layout/rect.ts';
import type { CanvasLink } from '../scene/links.ts';
import type { CanvasNode } from '../scene/nodes.ts';
import { dimmed } from '../scene/with-focus.ts';
import type { Brush } from './brush.ts';
import { heads, paintDot, paintIconAndName, readsSigns } from './heads.ts';
import { frameOfShape, lookOfLink, lookOfShape, type PaintStyle } from './looks.ts';

export interface PlacedNode {
  readonly node: CanvasNode;
  /** Position on the canvas, of the shape and of its parent. */
  readonly rect: Rect;
  readonly parent: Rect;
}

/** Minimum line width and corner radius, in CSS pixels. */
const leastLine = 0.75;
const leastCorner = 1.5;
/** Minimum size of the names of failure domains, in CSS pixels. */
const placeName = 11;

/** Maximum distance that signs and frames extend beyond their shape, in canvas units. */
export function signRoom(zoom: number): number {
  return 4 + 3 / zoom;
}

/** Paints domains, then links, then everything else, in the stacking order of the canvas. */
export function paintScene(
  brush: Brush,
  placed: readonly PlacedNode[],
  links: readonly { readonly link: CanvasLink; readonly path: Path2D }[],
): void {
  for (const each of placed) if (each.node.type === 'domain') paintShape(brush, each);
  for (const { link, path } of links) paintLink(brush, link, path);
  for (const each of placed) if (each.node.type !== 'domain') paintShape(brush, each);
  paintPlaces(brush, placed);
  for (const each of placed) if (each.node.data.played?.fate === 'failed') strikeOut(brush, each);
}

function paintShape(brush: Brush, { node, rect }: PlacedNode): void {
  const { context, zoom } = brush;
  if (isUnseen(node) || isSpeck(node, rect.height * zoom)) return;
  const look = lookOfShape(node);
  const faint = node.className === dimmed ? 0.28 : node.data.mark === 'removed' ? 0.6 : 1;
  const radius = radiusOf(node, rect);
  // Very small corners look the same when square, and paint much faster.
  const square = radius * zoom < leastCorner;
  if (!square) outline(brush, rect, radius);
  context.globalAlpha = faint * look.cover;
  context.fillStyle = brush.ground(look.fill);
  if (square) context.fillRect(rect.x, rect.y, rect.width, rect.height);
  else context.fill();
  context.globalAlpha = faint;
  setLine(brush, look);
  if (square) context.strokeRect(rect.x, rect.y, rect.width, rect.height);
  else context.stroke();
  const frame = frameOfShape(node);
  if (frame !== undefined) {
    outline(brush, rect, radius);
    stroke(brush, { ...frame, width: Math.max(2, 2 / zoom) });
  }
  if (node.type !== 'domain') {
    const middle = rect.y + heads[node.type ?? 'host'].middle;
    paintIconAndName(brush, node, rect, { ink: look.ink, middle, scale: 1 });
  }
  context.globalAlpha = 1;
}

/** A component that shares the card of its host, or a region without a frame. */
function isUnseen({ type, data, selected }: CanvasNode): boolean {
  if (type === 'component') return data.shared;
  const plain = selected !== true && data.mark === undefined && data.played === undefined;
  return type === 'domain' && data.frameless && plain;
}

/** Whether a row is too small to show anything. In a large design, nearly all rows are workers. */
function isSpeck({ type, data, selected }: CanvasNode, height: number): boolean {
  const plain = data.severity === undefined && data.mark === undefined && selected !== true;
  return (
    type === 'component' &&
    data.kind === 'worker' &&
    plain &&
    data.played === undefined &&
    height < 3
  );
}

function outline({ context }: Brush, { x, y, width, height }: Rect, radius: number): void {
  context.beginPath();
  context.roundRect(x, y, width, height, radius);
}

const solid: readonly number[] = [];

function setLine(
  { context, zoom, colour }: Brush,
  look: Pick<PaintStyle, 'edge' | 'width' | 'dash'>,
): void {
  context.strokeStyle = colour(look.edge);
  context.lineWidth = Math.max(look.width, leastLine / zoom);
  context.setLineDash((look.dash ?? solid) as number[]);
}

function stroke(brush: Brush, look: Pick<PaintStyle, 'edge' | 'width' | 'dash'>): void {
  setLine(brush, look);
  brush.context.stroke();
}

function radiusOf({ type }: CanvasNode, { height }: Rect): number {
  if (type === 'domain') return 8;
  if (type === 'endpoint') return height / 2;
  return type === 'host' ? 6 : 4;
}

/** Crosses out a failed shape whose sign is not readable, so that colour is not the only mark. */
function strikeOut(brush: Brush, { node, rect }: PlacedNode): void {
  if (node.type === 'domain' ? hasName(brush, rect) : readsSigns(node, brush.zoom)) return;
  const { context } = brush;
  const { x, y, width, height } = rect;
  context.beginPath();
  context.moveTo(x, y);
  context.lineTo(x + width, y + height);
  context.moveTo(x, y + height);
  context.lineTo(x + width, y);
  stroke(brush, { edge: '--color-error', width: 2 });
}

function placeSize({ zoom }: Brush): number {
  return Math.max(heads.domain.size, placeName / zoom);
}

function hasName(brush: Brush, { height }: Rect): boolean {
  return height >= 5 * placeSize(brush);
}

/**
 * Paints the names of failure domains. They stay readable at every zoom, like names on a map, if
 * there is room. A nested name starts below the name of its parent.
 */
function paintPlaces(brush: Brush, placed: readonly PlacedNode[]): void {
  const { size: plain, middle: usual } = heads.domain;
  const size = placeSize(brush);
  const taken = new Map<string, number>();
  for (const { node, rect } of placed) {
    if (node.type !== 'domain' || isUnseen(node)) continue;
    if (!hasName(brush, rect)) {
      paintDot(brush, node, rect.x + rect.width - usual, rect.y + usual);
      continue;
    }
    const above = (taken.get(node.parentId ?? '') ?? -Infinity) + size * 0.6;
    const middle = Math.max(above, rect.y + Math.max(usual, size * 0.7));
    taken.set(node.id, middle + size * 0.6);
    const { ink, fill } = lookOfShape(node);
    brush.context.globalAlpha = node.className === dimmed ? 0.28 : 1;
    paintIconAndName(brush, node, rect, { ink, middle, scale: size / plain, halo: fill });
  }
  brush.context.globalAlpha = 1;
}

function paintLink(brush: Brush, link: CanvasLink, path: Path2D): void {
  const { context } = brush;
  const look = lookOfLink(link);
  context.globalAlpha = link.className === dimmed ? 0.28 * look.opacity : look.opacity;
  setLine(brush, look);
  context.stroke(path);
  context.globalAlpha = 1;
}

/** Paints a highlight frame above everything else. */
export function paintFrame(brush: Brush, rect: Rect, token: string): void {
  outline(brush, rect, 7);
  stroke(brush, { edge: token, width: Math.max(3, 2.5 / brush.zoom) });
}
