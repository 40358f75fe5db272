import { gridStep } from './metrics.ts';
import { overlaps, type Position, type Rect } from './rect.ts';

/** A guide line that shows why a shape snaps to its position. */
export interface Guide {
  /** `level`: aligned with other shapes. `gap`: one of two equal gaps. */
  readonly kind: 'level' | 'gap';
  readonly from: Position;
  readonly to: Position;
}

export interface Snapped {
  readonly corner: Position;
  readonly guides: readonly Guide[];
}

/** Property names along an axis and across it. */
const axes = {
  x: { at: 'x', size: 'width', across: 'y', breadth: 'height' },
  y: { at: 'y', size: 'height', across: 'x', breadth: 'width' },
} as const;
type Axis = (typeof axes)[keyof typeof axes];

/** Tolerance for rounding to whole units. */
const slack = 0.5;

/**
 * Returns the snapped position of a moved shape. Within `reach`, it aligns with the edges or
 * middles of others or makes equal gaps. Otherwise, and if it would overlap another shape, it snaps
 * to the grid. `least` is the minimum corner in its container. Time is proportional to the number
 * of others.
 */
export function snap(
  moved: Rect,
  others: readonly Rect[],
  reach: number,
  least: Position = { x: -Infinity, y: -Infinity },
): Snapped {
  const grid = { x: onGrid(moved.x), y: onGrid(moved.y) };
  const x = nearest(moved, others, axes.x, reach, least.x);
  const y = nearest(moved, others, axes.y, reach, least.y);
  const corner = { x: x ?? grid.x, y: y ?? grid.y };
  const placed = { ...moved, ...corner };
  if (others.some((other) => overlaps(other, placed))) return { corner: grid, guides: [] };
  return {
    corner,
    guides: [
      ...(x === undefined ? [] : guidesAlong(placed, others, axes.x)),
      ...(y === undefined ? [] : guidesAlong(placed, others, axes.y)),
    ],
  };
}

function onGrid(value: number): number {
  return Math.round(value / gridStep) * gridStep;
}

/** Returns the nearest snap position along an axis, or undefined if none is within reach. */
function nearest(
  moved: Rect,
  others: readonly Rect[],
  axis: Axis,
  reach: number,
  least: number,
): number | undefined {
  const { at, size } = axis;
  let best: number | undefined;
  let way = reach;
  const offer = (place: number): void => {
    const off = Math.abs(place - moved[at]);
    if (off > way || place < least || (off === way && best !== undefined)) return;
    best = Math.round(place);
    way = off;
  };
  for (const other of others) {
    offer(other[at]);
    offer(other[at] + other[size] - moved[size]);
    offer(other[at] + (other[size] - moved[size]) / 2);
  }
  for (const place of evenPlaces(moved, others, axis)) offer(place);
  return best;
}

/** Returns the two nearest shapes on either side in the same row (or column), nearest first. */
function neighbours(
  shape: Rect,
  others: readonly Rect[],
  { at, size, across, breadth }: Axis,
): { readonly before: readonly Rect[]; readonly after: readonly Rect[] } {
  const middle = shape[at] + shape[size] / 2;
  const row = others.filter(
    (other) =>
      other[across] < shape[across] + shape[breadth] &&
      shape[across] < other[across] + other[breadth],
  );
  const isBefore = (other: Rect): boolean => other[at] + other[size] / 2 < middle;
  return {
    before: row
      .filter(isBefore)
      .sort((a, b) => b[at] + b[size] - a[at] - a[size])
      .slice(0, 2),
    after: row
      .filter((other) => !isBefore(other))
      .sort((a, b) => a[at] - b[at])
      .slice(0, 2),
  };
}

/**
 * Returns the positions that make equal gaps: halfway between two neighbours, or at the distance
 * that two neighbours have from each other.
 */
function evenPlaces(moved: Rect, others: readonly Rect[], axis: Axis): number[] {
  const { at, size } = axis;
  const { before, after } = neighbours(moved, others, axis);
  const [last, lastButOne] = before;
  const [next, nextButOne] = after;
  const places: number[] = [];
  if (last !== undefined && next !== undefined) {
    const room = next[at] - last[at] - last[size] - moved[size];
    if (room > 0) places.push(last[at] + last[size] + room / 2);
  }
  if (last !== undefined && lastButOne !== undefined) {
    const gap = last[at] - lastButOne[at] - lastButOne[size];
    if (gap > 0) places.push(last[at] + last[size] + gap);
  }
  if (next !== undefined && nextButOne !== undefined) {
    const gap = nextButOne[at] - next[at] - next[size];
    if (gap > 0) places.push(next[at] - gap - moved[size]);
  }
  return places;
}

function guidesAlong(placed: Rect, others: readonly Rect[], axis: Axis): Guide[] {
  const levels = levelGuides(placed, others, axis);
  return levels.length > 0 ? levels : gapGuides(placed, others, axis);
}

/** Returns one guide line through all aligned shapes, along an edge if possible. */
function levelGuides(placed: Rect, others: readonly Rect[], axis: Axis): Guide[] {
  const { at, size, across, breadth } = axis;
  for (const part of [0, 1, 0.5]) {
    const line = placed[at] + placed[size] * part;
    const level = others.filter(
      (other) => Math.abs(other[at] + other[size] * part - line) <= slack,
    );
    if (level.length === 0) continue;
    const all = [placed, ...level];
    const start = Math.min(...all.map((rect) => rect[across]));
    const end = Math.max(...all.map((rect) => rect[across] + rect[breadth]));
    return [guide('level', axis, [line, start], [line, end])];
  }
  return [];
}

/** Lines across the two equal gaps. */
function gapGuides(placed: Rect, others: readonly Rect[], axis: Axis): Guide[] {
  const { at, size, across, breadth } = axis;
  const { before, after } = neighbours(placed, others, axis);
  const row = [...before.toReversed(), placed, ...after];
  const gaps = row.slice(1).map((rect, n) => {
    const end = (row[n]?.[at] ?? 0) + (row[n]?.[size] ?? 0);
    return { start: end, width: rect[at] - end };
  });
  const own = row.indexOf(placed);
  const level = placed[across] + placed[breadth] / 2;
  for (const [one, two] of [
    [own - 1, own],
    [own - 2, own - 1],
    [own, own + 1],
  ] as const) {
    const [a, b] = [gaps[one], gaps[two]];
    if (a === undefined || b === undefined || a.width <= 0) continue;
    if (Math.abs(a.width - b.width) > 2 * slack) continue;
    return [a, b].map(({ start, width }) =>
      guide('gap', axis, [start, level], [start + width, level]),
    );
  }
  return [];
}

type Point = readonly [along: number, across: number];

function guide(kind: Guide['kind'], { at }: Axis, from: Point, to: Point): Guide {
  const position = ([along, across]: Point): Position =>
    at === 'x' ? { x: along, y: across } : { x: across, y: along };
  return { kind, from: position(from), to: position(to) };
}
