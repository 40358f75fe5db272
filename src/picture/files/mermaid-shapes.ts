import type { Position } from '../../design/layout/rect.ts';
import { roundToTenth } from '../../format/svg-element.ts';
import type { ParsedSvgElement } from '../../format/svg-tree.ts';

/** Reads the numbers in SVG path data or a `points` attribute as x, y pairs. */
export function pointsOf(text: string): Position[] {
  const numbers = text.match(/-?(?:\d+\.?\d*|\.\d+)(?:e-?\d+)?/gi)?.map(Number) ?? [];
  return Array.from({ length: Math.floor(numbers.length / 2) }, (_, at) => ({
    x: numbers[2 * at] ?? 0,
    y: numbers[2 * at + 1] ?? 0,
  }));
}

export interface Pill {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

/**
 * The box of an outline that is a rectangle with half circles at both ends. Mermaid draws it as
 * hundreds of curves. Undefined for any other outline.
 */
export function boundsOfPillShape(path: string): Pill | undefined {
  const points = pointsOf(path);
  if (points.length < 50 || /[a-z]/.test(path.replace(/e-/g, ''))) return undefined;
  const xs = points.map(({ x }) => x);
  const ys = points.map(({ y }) => y);
  const [x, y] = [Math.min(...xs), Math.min(...ys)];
  const [width, height] = [Math.max(...xs) - x, Math.max(...ys) - y];
  const radius = height / 2;
  if (width < height) return undefined;
  const isOnOutline = (point: Position): boolean => {
    const nearest = Math.min(Math.max(point.x, x + radius), x + width - radius);
    return Math.abs(Math.hypot(point.x - nearest, point.y - y - radius) - radius) < 1;
  };
  return points.every(isOnOutline) ? { x, y, width, height } : undefined;
}

/** The head of an arrow, as a path in the coordinates of its line. */
export interface ArrowHead {
  readonly path: string;
  readonly open: boolean;
  readonly width: number;
}

/**
 * Draws a marker at an end of a line. Without references to markers, a picture needs no ids, which
 * would collide with those of other pictures in a page.
 * @param end the end of the line, and a point of the line before it
 */
export function arrowHeadFromMarker(
  marker: ParsedSvgElement,
  { end, before }: { readonly end: Position; readonly before: Position },
): ArrowHead | undefined {
  const { viewBox = '', refX, refY, markerWidth } = marker.attributes;
  const [, , width = 10] = viewBox.split(/\s+/).map(Number);
  const scale = Number(markerWidth ?? width) / width;
  const angle = Math.atan2(end.y - before.y, end.x - before.x);
  const transformPoint = (x: number, y: number): string => {
    const [dx, dy] = [scale * (x - Number(refX ?? 0)), scale * (y - Number(refY ?? 0))];
    const [cos, sin] = [Math.cos(angle), Math.sin(angle)];
    return `${roundToTenth(end.x + dx * cos - dy * sin)} ${roundToTenth(end.y + dx * sin + dy * cos)}`;
  };
  const shape = marker.children.find((child) => typeof child !== 'string');
  if (shape === undefined || typeof shape === 'string') return undefined;
  const { cx, cy, r, d = '', points, style = '' } = shape.attributes;
  const line = scale * Number(/stroke-width:\s*([\d.]+)/.exec(style)?.[1] ?? 1);
  if (shape.name === 'circle') {
    const [x, y, radius] = [Number(cx), Number(cy), Number(r)];
    const [size, left, right] = [
      roundToTenth(scale * radius),
      transformPoint(x - radius, y),
      transformPoint(x + radius, y),
    ];
    const path = `M${left}A${size} ${size} 0 1 1 ${right}A${size} ${size} 0 1 1 ${left}Z`;
    return { path, open: false, width: line };
  }
  if (points !== undefined) {
    const path = `M${pointsOf(points)
      .map(({ x, y }) => transformPoint(x, y))
      .join('L')}Z`;
    return { path, open: false, width: line };
  }
  let [x, y] = [0, 0];
  const path = [...d.matchAll(/([MLl])\s*([^MLlz]*)/g)].map(([, command, pair = '']) => {
    const [to = { x: 0, y: 0 }] = pointsOf(pair);
    [x, y] = command === 'l' ? [x + to.x, y + to.y] : [to.x, to.y];
    return `${command === 'M' ? 'M' : 'L'}${transformPoint(x, y)}`;
  });
  const closed = /z\s*$/i.test(d);
  return { path: `${path.join('')}${closed ? 'Z' : ''}`, open: !closed, width: line };
}
