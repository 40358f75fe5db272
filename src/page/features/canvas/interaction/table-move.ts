import type { Command } from '../../../../design/commands/command.ts';
import { planSelectionMove } from '../../../../design/commands/moving/move-into.ts';
import { withoutDeviceCards } from '../../../../design/graph/device-cards.ts';
import type { TopologyIndex } from '../../../../design/graph/topology-index.ts';
import { layerOfHost } from '../../../../design/layout/layers.ts';
import type { Layout } from '../../../../design/layout/layout.ts';
import { cardHeight } from '../../../../design/layout/metrics.ts';
import {
  boundsOf,
  containsPoint,
  type Position,
  type Rect,
} from '../../../../design/layout/rect.ts';
import { isDevice } from '../../../../design/model/load-balancing/devices.ts';
import { marginLabelX } from '../../../../picture/drawn/layer-labels.ts';
import type { Moved } from './spot.ts';
import { locationsIn } from '../../../../design/model/storage.ts';

/** The domain that a host or domain is in. */
export function enclosingDomainId(index: TopologyIndex, id: string): string | undefined {
  return index.hosts.get(id)?.failureDomain ?? index.domains.get(id)?.parent;
}

function slotRectOf({ shapes }: Layout, id: string): Rect | undefined {
  const shape = shapes.get(id);
  return shape?.slot ?? shape?.rect;
}

/**
 * The bounds of a dragged shape's own row outside all domains, if its centre is inside that row.
 */
export function snapRowBounds(
  index: TopologyIndex,
  layout: Layout,
  { id, corner }: Moved,
): Rect | undefined {
  const own = layout.shapes.get(id)?.rect;
  const slots = rowSiblingIds(index, id, undefined).flatMap((each) => {
    const shape = layout.shapes.get(each);
    return (Object.hasOwn(index.topology.layout, each) ? shape?.slot : shape?.rect) ?? [];
  });
  if (own === undefined || slots.length === 0) return undefined;
  const row = fullRowBounds(layout, boundsOf(slots));
  const middle = { x: corner.x + own.width / 2, y: corner.y + own.height / 2 };
  // Shrinks the row for a tall card, so that it leaves the row after the same drag distance as a
  // short card.
  const inset = Math.max(0, own.height - cardHeight) / 2;
  const core = { ...row, y: row.y + inset, height: row.height - 2 * inset };
  return containsPoint(core, middle) ? row : undefined;
}

/** Padding around the cards of a row. `x` leaves room to drag a card past the last one. */
const rowPadding = { x: 96, y: 22 };

/**
 * Widens `slots` to a full row, from the row label in the left margin to the right of the drawing.
 */
export function fullRowBounds({ bounds, isColumn }: Layout, slots: Rect): Rect {
  if (isColumn === true) {
    return { x: bounds.x - 6, y: slots.y - 4, width: bounds.width + 12, height: slots.height + 8 };
  }
  const x = marginLabelX(bounds) - 16;
  const right = Math.max(
    bounds.x + bounds.width + rowPadding.y,
    slots.x + slots.width + rowPadding.x,
  );
  return {
    x,
    y: slots.y - rowPadding.y,
    width: right - x,
    height: slots.height + 2 * rowPadding.y,
  };
}

/**
 * Returns the command that reorders a dropped shape among its siblings in the document, which sets
 * the order on the canvas. Undefined if the order stays the same.
 */
export function reorderCommand(
  index: TopologyIndex,
  layout: Layout,
  { id, spot, corner }: Moved,
): Command | undefined {
  const own = slotRectOf(layout, id);
  if (own === undefined) return undefined;
  // Does not reorder a host that moves to another domain. The new order would stay in the host list
  // and in Mermaid even when the canvas no longer shows it.
  if (index.hosts.has(id) && enclosingDomainId(index, id) !== spot.domain) return undefined;
  // Orders load balancer devices and hosts separately, because they are stored in different lists.
  const row = rowSiblingIds(index, id, spot.domain).filter(
    (each) => isDevice(each) === isDevice(id),
  );
  const others = row.filter((each) => each !== id);
  const rects = others.flatMap((each) => slotRectOf(layout, each) ?? []);
  const isBefore = createIsBefore(own, corner, row.includes(id) ? [own, ...rects] : rects);
  const after = rects.findIndex(isBefore);
  const next = others[after < 0 ? others.length - 1 : after];
  if (next === undefined || (after < 0 ? others.length : after) === row.indexOf(id)) {
    return undefined;
  }
  return { type: 'reorder', id, next, side: after < 0 ? 'after' : 'before' };
}

/**
 * Returns a predicate: does the dragged shape now come before `other`? In one row or column, it
 * compares the leading edge with the centre of `other`. In a grid, it uses reading order.
 */
function createIsBefore(
  own: Rect,
  { x, y }: Position,
  all: readonly Rect[],
): (other: Rect) => boolean {
  const left = x < own.x ? x : x + own.width;
  const top = y < own.y ? y : y + own.height;
  const middle = y + own.height / 2;
  const passesLeft = (other: Rect): boolean => left < other.x + other.width / 2;
  if (new Set(all.map((rect) => rect.y)).size === 1) return passesLeft;
  if (new Set(all.map((rect) => rect.x)).size === 1) {
    return (other) => top < other.y + other.height / 2;
  }
  return (other) => middle < other.y || (middle < other.y + other.height && passesLeft(other));
}

/** The shapes of the same kind and layer in a location, in their order. */
function rowSiblingIds(
  index: TopologyIndex,
  id: string,
  domain: string | undefined,
): readonly string[] {
  const { endpoints, hosts } = index.topology;
  if (index.endpoints.has(id)) return endpoints.map((each) => each.id);
  if (index.domains.has(id)) {
    return locationsIn(index.topology).flatMap((each) => (each.parent === domain ? [each.id] : []));
  }
  const tierAt = (host: string) => layerOfHost(index, index.componentsOnHost.get(host));
  const tier = tierAt(id);
  return hosts.flatMap((each) =>
    each.failureDomain === domain && tierAt(each.id) === tier ? [each.id] : [],
  );
}

/**
 * Returns the command that moves shapes one place on by keyboard: hosts to the next location, and a
 * location or endpoint past its neighbour. Undefined at the end of the row.
 */
export function keyboardMoveCommand(
  index: TopologyIndex,
  ids: ReadonlySet<string>,
  id: string,
  step: 1 | -1,
): Command | undefined {
  const card = index.components.get(id)?.host ?? id;
  const domain = index.hosts.get(card)?.failureDomain;
  const row = rowSiblingIds(index, domain ?? card, index.domains.get(domain ?? card)?.parent);
  const next = row[row.indexOf(domain ?? card) + step];
  if (next === undefined) return undefined;
  if (domain !== undefined) {
    const hosts = [...ids].flatMap((each) => index.components.get(each)?.host ?? each);
    return planSelectionMove(withoutDeviceCards(index), [...new Set(hosts)], next);
  }
  return index.hosts.has(card)
    ? undefined
    : { type: 'reorder', id: card, next, side: step > 0 ? 'after' : 'before' };
}
