import { linkCornerPoints, type LinkLane } from './lanes.ts';
import { rectsOverlap, type Rect } from './rect.ts';
import { routeLink, type Anchor, type RouteEnd, type Side } from './route-link.ts';
import { lineOverlapsCard, routeAroundCards } from './way-around.ts';

/** How far a link between two components of one host curves out from the card, in canvas units. */
const bulge = 26;

/** Distance of a vertical link's label above the end of the link, in canvas units. */
const labelAbove = 12;

/** How far the path of a moving VIP rises above the cards, in canvas units. */
const arc = 24;

/** Factor for how far a curve bends outwards if it leaves its card away from its other end. */
const swing = 8;

/**
 * Number of straight segments that approximate a curve when it is tested for overlap with cards.
 */
const curveParts = 32;

/** The route around the cards for a link that would otherwise pass behind one. */
export interface Detour {
  readonly spots: readonly Spot[];
  /**
   * The top left corners of both cards when the route was computed. It is ignored while one is
   * dragged elsewhere.
   */
  readonly from: Spot;
  readonly to: Spot;
}

interface Spot {
  readonly x: number;
  readonly y: number;
}

/** A line between two shapes: an SVG path, and the position of its label. */
export type LinkPath = readonly [path: string, labelX: number, labelY: number];

/** Returns a link between any two shapes as a curve, so that crossing links can be told apart. */
export function curvedLinkPath(from: RouteEnd, to: RouteEnd): LinkPath {
  const { source, target } = routeLink(from, to);
  if (source.side === 'right' && target.side === 'right') {
    const x = Math.max(source.x, target.x) + bulge;
    const way = bezierPath(source, { x, y: source.y }, { x, y: target.y }, target);
    return [way, x, (source.y + target.y) / 2];
  }
  const [a, b] = [controlPoint(source, target), controlPoint(target, source)];
  const bezierMiddle = (one: number, first: number, second: number, other: number): number =>
    (one + 3 * first + 3 * second + other) / 8;
  return [
    bezierPath(source, a, b, target),
    bezierMiddle(source.x, a.x, b.x, target.x),
    bezierMiddle(source.y, a.y, b.y, target.y),
  ];
}

/** Returns a link that shares a horizontal line with others. See {@link linkCornerPoints}. */
function lanePath(from: RouteEnd, to: RouteEnd, lane: LinkLane): LinkPath | undefined {
  const spots = linkCornerPoints(from.card, to.card, lane);
  const end = spots?.at(-1);
  return (
    spots &&
    end && [`M${withoutCollinearPoints(spots).map(svgPoint).join(' L')}`, end.x, end.y - labelAbove]
  );
}

/** Joins two shapes side by side, such as the members of a cluster, with a step if one is lower. */
function peerLinkPath({ shape: a }: RouteEnd, { shape: b }: RouteEnd): LinkPath {
  const [left, right] = a.x < b.x ? [a, b] : [b, a];
  const from = { x: left.x + left.width, y: left.y + left.height / 2 };
  const to = { x: right.x, y: right.y + right.height / 2 };
  const x = (from.x + to.x) / 2;
  const steps =
    from.y === to.y
      ? []
      : [
          { x, y: from.y },
          { x, y: to.y },
        ];
  return [`M${[from, ...steps, to].map(svgPoint).join(' L')}`, x, (from.y + to.y) / 2];
}

/**
 * Returns the path of a link on the canvas: straight between neighbours, along its lane from row to
 * row, and otherwise a curve.
 */
export function canvasLinkPath(
  from: RouteEnd,
  to: RouteEnd,
  kind: string | undefined,
  lane: LinkLane | undefined,
  detour?: Detour,
): LinkPath {
  if (
    detour !== undefined &&
    isSamePoint(from.card, detour.from) &&
    isSamePoint(to.card, detour.to)
  ) {
    return detourPath(withoutCollinearPoints(detour.spots));
  }
  if (kind === 'move') return archPath(from, to);
  if (isPeerLinkKind(kind)) return peerLinkPath(from, to);
  return (lane && lanePath(from, to, lane)) ?? curvedLinkPath(from, to);
}

/**
 * Returns a route around the cards for a link whose usual path passes behind one. Undefined if the
 * link needs none, or there is none.
 */
export function linkDetourOf(
  { from, to, kind, lane }: UsualLink,

  cards: readonly Rect[],
): Detour | undefined {
  const usual = pointsOnSvgPath(canvasLinkPath(from, to, kind, lane)[0]);
  // Peer lines run from side to side, so if one card is above the other, the line passes behind
  // both.
  const isStacked = isPeerLinkKind(kind) && rectsOverlap({ ...from.card, y: to.card.y }, to.card);
  const isInTheWay = (card: Rect): boolean =>
    card === from.card || card === to.card ? isStacked : lineOverlapsCard(usual, card);
  if (!cards.some(isInTheWay)) return undefined;
  const spots = routeAroundCards(from, to, isPeerLinkKind(kind) ? 'peer' : 'request', cards);
  return spots && { spots, from: from.card, to: to.card };
}

interface UsualLink {
  readonly from: RouteEnd;
  readonly to: RouteEnd;
  readonly kind: string;
  readonly lane: LinkLane | undefined;
}

/**
 * Parses an SVG path from `canvasLinkPath` into its corner points, or into sample points if it is a
 * curve.
 */
export function pointsOnSvgPath(path: string): readonly Spot[] {
  const spots = path.split(' ').map((word) => {
    const [x = 0, y = 0] = word
      .replace(/^[MLC]/, '')
      .split(',')
      .map(Number);
    return { x, y };
  });
  if (!path.includes('C')) return spots;
  return Array.from({ length: curveParts + 1 }, (_, n) => {
    const [t, u] = [n / curveParts, 1 - n / curveParts];
    const weights = [u ** 3, 3 * u * u * t, 3 * u * t * t, t ** 3];
    const coordinateOn = (axis: 'x' | 'y'): number =>
      spots.reduce((sum, spot, k) => sum + spot[axis] * (weights[k] ?? 0), 0);
    return { x: coordinateOn('x'), y: coordinateOn('y') };
  });
}

function isPeerLinkKind(kind: string | undefined): boolean {
  return kind === 'member' || kind === 'peer';
}

function isSamePoint(a: Spot, b: Spot): boolean {
  return Math.abs(a.x - b.x) + Math.abs(a.y - b.y) < 1;
}

/**
 * Returns the SVG path of a detour. Its label is at the last corner, where it has split from other
 * links of the same source.
 */
function detourPath(spots: readonly Spot[]): LinkPath {
  const { x = 0, y = 0 } = spots.at(-2) ?? {};
  return [`M${spots.map(svgPoint).join(' L')}`, x, y];
}

/** Returns an arch from card to card that stays visible above the shapes between them. */
function archPath({ card: a }: RouteEnd, { card: b }: RouteEnd): LinkPath {
  const [x1, x2] = [a.x + a.width / 2, b.x + b.width / 2];
  const top = Math.min(a.y, b.y) - arc;
  const way = bezierPath(
    { x: x1, y: a.y },
    { x: x1, y: top },
    { x: x2, y: top },
    { x: x2, y: b.y },
  );
  return [way, (x1 + x2) / 2, (a.y + b.y) / 8 + (top * 3) / 4];
}

const directions: Readonly<Record<Side, Spot>> = {
  top: { x: 0, y: -1 },
  bottom: { x: 0, y: 1 },
  left: { x: -1, y: 0 },
  right: { x: 1, y: 0 },
};

/** Distance from `from` to `spot` in the direction of a side. Negative if the spot is behind. */
function distanceAlong(spot: Spot, from: Spot, side: Side): number {
  const { x, y } = directions[side];
  return (spot.x - from.x) * x + (spot.y - from.y) * y;
}

function pointOutFromAnchor({ x, y, side }: Anchor, far: number): Spot {
  return { x: x + directions[side].x * far, y: y + directions[side].y * far };
}

/** Control point of a curve at one of its ends. */
function controlPoint(anchor: Anchor, other: Spot): Spot {
  const far = distanceAlong(other, anchor, anchor.side);
  return pointOutFromAnchor(anchor, far >= 0 ? far / 2 : swing * Math.sqrt(-far));
}

/** Removes the spots where the line does not turn. */
function withoutCollinearPoints(spots: readonly Spot[]): readonly Spot[] {
  return spots.filter((spot, n) => {
    const [before, after] = [spots[n - 1], spots[n + 1]];
    if (before === undefined || after === undefined) return true;
    const isStraight = (axis: 'x' | 'y'): boolean =>
      before[axis] === spot[axis] && spot[axis] === after[axis];
    return !isStraight('x') && !isStraight('y');
  });
}

function bezierPath(from: Spot, a: Spot, b: Spot, to: Spot): string {
  return `M${svgPoint(from)} C${svgPoint(a)} ${svgPoint(b)} ${svgPoint(to)}`;
}

/**
 * Formats a point as `x,y` for an SVG path, rounded to a tenth of a unit, which no screen can show.
 */
function svgPoint({ x, y }: Spot = { x: 0, y: 0 }): string {
  return `${Math.round(x * 10) / 10},${Math.round(y * 10) / 10}`;
}
