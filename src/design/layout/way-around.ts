import { boundsOf, rectsOverlap, type Position, type Rect } from './rect.ts';
import { anchorAt, type RouteEnd, type Side } from './route-link.ts';

/** No line comes closer to a card. */
const clearance = 8;
/** How far a way may lead from the box around its two ends. */
const reach = 260;
/** A turn, and an unusual side of a card, each count as much as a line of this length. */
const turnCost = 40;
const sideCost = 120;
/** The search would take longer than a frame on a finer grid. */
const mostCrossings = 2500;

/** Where lines pass a card. Requests and lines between peers differ, so that they do not merge. */
const distances = { request: { x: 14, y: 18 }, peer: { x: 10, y: 10 } } as const;

/** A point of the grid, and the way to it. */
interface Step extends Position {
  readonly isLevel: boolean;
  readonly cost: number;
  readonly before?: Step;
}

/** Whether a line through these points touches a card. Slanting parts must be short. */
export function passesBehind(spots: readonly Position[], card: Rect): boolean {
  return spots.some((spot, n) => rectsOverlap(between(spots[n - 1] ?? spot, spot), card));
}

/**
 * A short way with few turns from one card to another, in level and upright lines that touch no
 * card. Undefined if there is none.
 */
export function wayAround(
  from: RouteEnd,
  to: RouteEnd,
  kind: keyof typeof distances,
  cards: readonly Rect[],
): readonly Position[] | undefined {
  const area = grown(boundsOf([from.card, to.card]), reach);
  const near = cards.filter((card) => rectsOverlap(card, area));
  const blocked = near.map((card) => grown(card, clearance));
  const starts = exitsOf(from, kind, 'bottom');
  const ends = exitsOf(to, kind, 'top');
  const gridLines = (axis: 'x' | 'y', size: 'width' | 'height'): readonly number[] => {
    const apart = distances[kind][axis];
    const beside = near.flatMap((card) => [card[axis] - apart, card[axis] + card[size] + apart]);
    return [...new Set([...beside, ...[...starts, ...ends].map((exit) => exit[axis])])]
      .filter((at) => at > area[axis] && at < area[axis] + area[size])
      .toSorted((a, b) => a - b);
  };
  const [xs, ys] = [gridLines('x', 'width'), gridLines('y', 'height')];
  if (xs.length * ys.length > mostCrossings) return undefined;

  const best = new Map(starts.map((step) => [keyOf(step), step]));
  const open = [...starts];
  for (const step of open) {
    if (best.get(keyOf(step)) !== step) continue;
    const [column, row] = [xs.indexOf(step.x), ys.indexOf(step.y)];
    for (const [x, y] of [-1, 1].flatMap((by) => [
      [xs[column + by], step.y],
      [step.x, ys[row + by]],
    ])) {
      if (x === undefined || y === undefined) continue;
      const next = stepTo(step, { x, y });
      if (next.cost >= (best.get(keyOf(next))?.cost ?? Infinity)) continue;
      const line = between(step, next);
      if (blocked.some((card) => rectsOverlap(line, card))) continue;
      best.set(keyOf(next), next);
      open.push(next);
    }
  }

  const arrivals = ends.flatMap((end) =>
    [true, false].flatMap((isLevel) => {
      const reached = best.get(keyOf({ ...end, isLevel }));
      if (reached === undefined) return [];
      return stepTo({ ...reached, cost: reached.cost + end.cost }, end.before ?? end);
    }),
  );
  const [shortest] = arrivals.toSorted((a, b) => a.cost - b.cost);
  return shortest && spotsUpTo(shortest);
}

/**
 * The first step out of each side of a card that its line may use. A request never leaves where
 * others enter, because both lines would look like one that skips the card.
 */
function exitsOf(end: RouteEnd, kind: keyof typeof distances, usual: Side): readonly Step[] {
  const { x, y } = distances[kind];
  const moves = { left: [-x, 0], right: [x, 0], top: [0, -y], bottom: [0, y] } as const;
  const sides: readonly Side[] = kind === 'peer' ? ['left', 'right'] : ['left', 'right', usual];
  return sides.map((side) => {
    const edge = anchorAt(end, side);
    const [right, down] = moves[side];
    const cost = side === usual ? 0 : sideCost;
    return stepTo({ ...edge, isLevel: down === 0, cost }, { x: edge.x + right, y: edge.y + down });
  });
}

function stepTo(before: Step, { x, y }: Position): Step {
  const isLevel = y === before.y;
  const length = Math.abs(x - before.x) + Math.abs(y - before.y);
  const cost = before.cost + length + (isLevel === before.isLevel ? 0 : turnCost);
  return { x, y, isLevel, cost, before };
}

function keyOf({ x, y, isLevel }: Step): string {
  return `${x} ${y} ${isLevel}`;
}

function spotsUpTo({ x, y, before }: Step): readonly Position[] {
  return [...(before === undefined ? [] : spotsUpTo(before)), { x, y }];
}

function between(a: Position, b: Position): Rect {
  const [x, y] = [Math.min(a.x, b.x), Math.min(a.y, b.y)];
  return { x, y, width: Math.abs(a.x - b.x), height: Math.abs(a.y - b.y) };
}

function grown({ x, y, width, height }: Rect, by: number): Rect {
  return { x: x - by, y: y - by, width: width + 2 * by, height: height + 2 * by };
}
