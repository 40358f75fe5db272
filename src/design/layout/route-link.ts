import type { Rect } from './rect.ts';

/** One end of a link: its shape, and the card in which that shape is drawn. */
export interface RouteEnd {
  readonly shape: Rect;
  /** For a component the card of its host, otherwise the shape itself. */
  readonly card: Rect;
  /** Whether the shape is the first (`last`: the last) row of its card. */
  readonly first: boolean;
  readonly last: boolean;
}

export type Side = 'top' | 'bottom' | 'left' | 'right';

export interface Anchor {
  readonly x: number;
  readonly y: number;
  readonly side: Side;
}

export interface LinkRoute {
  readonly source: Anchor;
  readonly target: Anchor;
}

/** Distance at which another card fits between two cards. */
const farAway = 220;
/** A link may leave a card at the bottom if its target is at most this far above that edge. */
const rowSlack = 24;

/** Minimum vertical gap between two cards for a link from bottom edge to top edge. */
const leastGap = 12;

/**
 * Returns the sides where a link leaves one card and enters the other. Usually from the lower to
 * the upper edge, because requests run down the picture. Cards that are next to each other, or have
 * another row in between, are connected at their sides.
 */
export function routeLink(source: RouteEnd, target: RouteEnd): LinkRoute {
  const below = target.card.y - bottomOf(source.card) >= leastGap;
  const above = source.card.y - bottomOf(target.card) >= leastGap;
  if (below) return routeVertically(source, target, 'bottom', 'top', source.last, target.first);
  if (above) return routeVertically(source, target, 'top', 'bottom', source.first, target.last);
  return routeSideways(source, target);
}

function routeVertically(
  source: RouteEnd,
  target: RouteEnd,
  out: Side,
  into: Side,
  freeOut: boolean,
  freeIn: boolean,
): LinkRoute {
  const towards = centreX(target.card) >= centreX(source.card) ? 'right' : 'left';
  const against = towards === 'right' ? 'left' : 'right';
  return {
    source: anchorAt(source, freeOut ? out : towards),
    target: anchorAt(target, freeIn ? into : against),
  };
}

function routeSideways(source: RouteEnd, target: RouteEnd): LinkRoute {
  // A link to a distant card leaves at the bottom, so that it runs below any cards in between.
  const dips = source.last && centreY(target) > bottomOf(source.card) - rowSlack;
  const right = target.card.x - source.card.x - source.card.width;
  const left = source.card.x - target.card.x - target.card.width;
  if (right >= 0) {
    return {
      source: anchorAt(source, dips && right > farAway ? 'bottom' : 'right'),
      target: anchorAt(target, 'left'),
    };
  }
  if (left >= 0) {
    return {
      source: anchorAt(source, dips && left > farAway ? 'bottom' : 'left'),
      target: anchorAt(target, 'right'),
    };
  }
  return { source: anchorAt(source, 'right'), target: anchorAt(target, 'right') };
}

/**
 * The point where a link attaches to a card: centred at the top or bottom, and level with the
 * component at the sides.
 */
export function anchorAt({ shape, card }: RouteEnd, side: Side): Anchor {
  switch (side) {
    case 'top':
      return { x: centreX(card), y: card.y, side };
    case 'bottom':
      return { x: centreX(card), y: bottomOf(card), side };
    case 'left':
      return { x: card.x, y: centreY({ shape }), side };
    case 'right':
      return { x: card.x + card.width, y: centreY({ shape }), side };
  }
}

function centreY({ shape }: Pick<RouteEnd, 'shape'>): number {
  return shape.y + shape.height / 2;
}

function bottomOf(rect: Rect): number {
  return rect.y + rect.height;
}

function centreX(rect: Rect): number {
  return rect.x + rect.width / 2;
}
