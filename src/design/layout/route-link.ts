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
/** How far the row of one card may be above the lower edge of the other card. */
const rowSlack = 24;

/** Space that a curve between two edges needs to be visible. */
const leastGap = 12;

/**
 * Returns the sides where a link leaves one card and enters the other. Usually from the lower to
 * the upper edge, because requests run down the picture. Cards that are next to each other, or have
 * another row in between, are connected at their sides.
 */
export function routeLink(source: RouteEnd, target: RouteEnd): LinkRoute {
  const below = target.card.y - bottom(source.card) >= leastGap;
  const above = source.card.y - bottom(target.card) >= leastGap;
  if (below) return vertical(source, target, 'bottom', 'top', source.last, target.first);
  if (above) return vertical(source, target, 'top', 'bottom', source.first, target.last);
  return sideways(source, target);
}

function vertical(
  source: RouteEnd,
  target: RouteEnd,
  out: Side,
  into: Side,
  freeOut: boolean,
  freeIn: boolean,
): LinkRoute {
  const towards = centre(target.card) >= centre(source.card) ? 'right' : 'left';
  const against = towards === 'right' ? 'left' : 'right';
  return {
    source: anchorAt(source, freeOut ? out : towards),
    target: anchorAt(target, freeIn ? into : against),
  };
}

function sideways(source: RouteEnd, target: RouteEnd): LinkRoute {
  // Other cards may be between distant ones, so the link runs below them.
  const dips = source.last && rowOf(target) > bottom(source.card) - rowSlack;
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
 * At the upper and lower edge in the middle of the card, at the sides next to the shape's own row.
 */
export function anchorAt({ shape, card }: RouteEnd, side: Side): Anchor {
  switch (side) {
    case 'top':
      return { x: centre(card), y: card.y, side };
    case 'bottom':
      return { x: centre(card), y: bottom(card), side };
    case 'left':
      return { x: card.x, y: rowOf({ shape }), side };
    case 'right':
      return { x: card.x + card.width, y: rowOf({ shape }), side };
  }
}

function rowOf({ shape }: Pick<RouteEnd, 'shape'>): number {
  return shape.y + shape.height / 2;
}

function bottom(rect: Rect): number {
  return rect.y + rect.height;
}

function centre(rect: Rect): number {
  return rect.x + rect.width / 2;
}
