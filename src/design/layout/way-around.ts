import { boundsOf, rectsOverlap, type Position, type Rect } from './rect.ts';
import { anchorAt, type RouteEnd, type Side } from './route-link.ts';

/** Minimum distance between a routed line and any card. */
const clearance = 8;
/** How far a route may extend beyond the bounding box of its two cards. */
const reach = 260;
/**
 * Route penalties as line lengths: `turnCost` per corner, `sideCost` for using an unusual side of a
 * card.
 */
const turnCost = 40;
const sideCost = 120;
/** Maximum number of grid points. A larger search would take longer than one animation frame. */
const mostCrossings = 2500;

/**
 * The distances at which lines pass a card. They differ for request and peer lines, so that these
 * do not overlap.
 */
const distances = { request: { x: 14, y: 18 }, peer: { x: 10, y: 10 } } as const;

/**
 * A grid point in the route search, with its cost and predecessor. `isLevel`: it was reached
 * horizontally.
 */
interface Step extends Position {
  readonly isLevel: boolean;
  readonly cost: number;
  readonly before?: Step;
}

/**
 * Whether a line through `spots` overlaps a card. It tests bounding boxes, so diagonal segments
 * must be short.
 */
export function lineOverlapsCard(spots: readonly Position[], card: Rect): boolean {
  return spots.some((spot, n) => rectsOverlap(rectBetween(spots[n - 1] ?? spot, spot), card));
}

/**
 * Finds a short route with few corners from one card to another, in horizontal and vertical lines
 * that touch no card. Undefined if there is none.
 */
export function routeAroundCards(
  from: RouteEnd,
  to: RouteEnd,
  kind: keyof typeof distances,
  cards: readonly Rect[],
): readonly Position[] | undefined {
  const area = inflateRect(boundsOf([from.card, to.card]), reach);
  const near = cards.filter((card) => rectsOverlap(card, area));
  const blocked = near.map((card) => inflateRect(card, clearance));
  const starts = cardExitSteps(from, kind, 'bottom');
  const ends = cardExitSteps(to, kind, 'top');
  const gridLines = (axis: 'x' | 'y', size: 'width' | 'height'): readonly number[] => {
    const apart = distances[kind][axis];
    const beside = near.flatMap((card) => [card[axis] - apart, card[axis] + card[size] + apart]);
    return [...new Set([...beside, ...[...starts, ...ends].map((exit) => exit[axis])])]
      .filter((at) => at > area[axis] && at < area[axis] + area[size])
      .toSorted((a, b) => a - b);
  };
  const [xs, ys] = [gridLines('x', 'width'), gridLines('y', 'height')];
  if (xs.length * ys.length > mostCrossings) return undefined;

  const best = new Map(starts.map((step) => [routeStepKey(step), step]));
  const open = [...starts];
  for (const step of open) {
    if (best.get(routeStepKey(step)) !== step) continue;
    const [column, row] = [xs.indexOf(step.x), ys.indexOf(step.y)];
    for (const [x, y] of [-1, 1].flatMap((by) => [
      [xs[column + by], step.y],
      [step.x, ys[row + by]],
    ])) {
      if (x === undefined || y === undefined) continue;
      const next = extendRouteTo(step, { x, y });
      if (next.cost >= (best.get(routeStepKey(next))?.cost ?? Infinity)) continue;
      const line = rectBetween(step, next);
      if (blocked.some((card) => rectsOverlap(line, card))) continue;
      best.set(routeStepKey(next), next);
      open.push(next);
    }
  }

  const arrivals = ends.flatMap((end) =>
    [true, false].flatMap((isLevel) => {
      const reached = best.get(routeStepKey({ ...end, isLevel }));
      if (reached === undefined) return [];
      return extendRouteTo({ ...reached, cost: reached.cost + end.cost }, end.before ?? end);
    }),
  );
  const [shortest] = arrivals.toSorted((a, b) => a.cost - b.cost);
  return shortest && routePointsUpTo(shortest);
}

/**
 * Returns the first step out of each side of a card that a link may use. Requests never leave at
 * the top or enter at the bottom, because incoming and outgoing lines would merge and seem to skip
 * the card.
 */
function cardExitSteps(end: RouteEnd, kind: keyof typeof distances, usual: Side): readonly Step[] {
  const { x, y } = distances[kind];
  const moves = { left: [-x, 0], right: [x, 0], top: [0, -y], bottom: [0, y] } as const;
  const sides: readonly Side[] = kind === 'peer' ? ['left', 'right'] : ['left', 'right', usual];
  return sides.map((side) => {
    const edge = anchorAt(end, side);
    const [right, down] = moves[side];
    const cost = side === usual ? 0 : sideCost;
    return extendRouteTo(
      { ...edge, isLevel: down === 0, cost },
      { x: edge.x + right, y: edge.y + down },
    );
  });
}

function extendRouteTo(before: Step, { x, y }: Position): Step {
  const isLevel = y === before.y;
  const length = Math.abs(x - before.x) + Math.abs(y - before.y);
  const cost = before.cost + length + (isLevel === before.isLevel ? 0 : turnCost);
  return { x, y, isLevel, cost, before };
}

function routeStepKey({ x, y, isLevel }: Step): string {
  return `${x} ${y} ${isLevel}`;
}

function routePointsUpTo({ x, y, before }: Step): readonly Position[] {
  return [...(before === undefined ? [] : routePointsUpTo(before)), { x, y }];
}

function rectBetween(a: Position, b: Position): Rect {
  const [x, y] = [Math.min(a.x, b.x), Math.min(a.y, b.y)];
  return { x, y, width: Math.abs(a.x - b.x), height: Math.abs(a.y - b.y) };
}

function inflateRect({ x, y, width, height }: Rect, by: number): Rect {
  return { x: x - by, y: y - by, width: width + 2 * by, height: height + 2 * by };
}
