import type { Command } from '../../../../design/commands/command.ts';
import { commandLabel } from '../../../../design/commands/describe-command.ts';
import { moveInto } from '../../../../design/commands/move-into.ts';
import type { TopologyIndex } from '../../../../design/graph/topology-index.ts';
import { tierOf, type Layout } from '../../../../design/layout/layout-topology.ts';
import type { Position, Rect } from '../../../../design/layout/rect.ts';
import type { Moved } from './spot.ts';

/**
 * Returns the command for a drop in a table: a shape goes to the location at the pointer, and
 * between the shapes of its row there. Undefined if it stays where it was.
 */
export function tableCommand(
  index: TopologyIndex,
  layout: Layout,
  moved: readonly Moved[],
): Command | undefined {
  const [first] = moved;
  if (first === undefined) return undefined;
  const { id, spot } = first;
  const there = spot.domain;
  const ids = moved.flatMap((each) => (index.endpoints.has(each.id) ? [] : [each.id]));
  const stays = homeOf(index, id) === there;
  const move = stays ? undefined : moveInto(index, ids, there ?? null);
  if (moved.length > 1) return move;
  const order = orderCommand(index, layout, first);
  if (move === undefined || order === undefined) return move ?? order;
  return { type: 'batch', label: commandLabel(index.topology, move), commands: [move, order] };
}

function homeOf(index: TopologyIndex, id: string): string | undefined {
  return index.hosts.get(id)?.failureDomain ?? index.domains.get(id)?.parent;
}

/** Puts a shape between its neighbours in the document, whose order the columns follow. */
function orderCommand(
  index: TopologyIndex,
  layout: Layout,
  { id, spot, corner }: Moved,
): Command | undefined {
  const own = layout.shapes.get(id)?.rect;
  if (own === undefined) return undefined;
  const row = rowOf(index, id, spot.domain);
  const others = row.filter((each) => each !== id);
  const rects = others.flatMap((each) => layout.shapes.get(each)?.rect ?? []);
  const isBefore = comparer(own, corner, row.includes(id) ? [own, ...rects] : rects);
  const after = rects.findIndex(isBefore);
  const next = others[after < 0 ? others.length - 1 : after];
  if (next === undefined || (after < 0 ? others.length : after) === row.indexOf(id)) {
    return undefined;
  }
  return { type: 'reorder', id, next, side: after < 0 ? 'after' : 'before' };
}

/**
 * Returns whether a dragged shape comes before another: its leading edge has passed the middle of
 * the other. In several rows, the order is that of reading.
 */
function comparer(own: Rect, { x, y }: Position, all: readonly Rect[]): (other: Rect) => boolean {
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
function rowOf(index: TopologyIndex, id: string, domain: string | undefined): readonly string[] {
  const { endpoints, hosts, failureDomains } = index.topology;
  if (index.endpoints.has(id)) return endpoints.map((each) => each.id);
  if (index.domains.has(id)) {
    return failureDomains.flatMap((each) => (each.parent === domain ? [each.id] : []));
  }
  const tierAt = (host: string) => tierOf(index.componentsOnHost.get(host) ?? []);
  const tier = tierAt(id);
  return hosts.flatMap((each) =>
    each.failureDomain === domain && tierAt(each.id) === tier ? [each.id] : [],
  );
}

/**
 * Returns the command that moves shapes one place on by keyboard: hosts to the next location, and a
 * location or endpoint past its neighbour. Undefined at the end of the row.
 */
export function stepCommand(
  index: TopologyIndex,
  ids: ReadonlySet<string>,
  id: string,
  step: 1 | -1,
): Command | undefined {
  const card = index.components.get(id)?.host ?? id;
  const domain = index.hosts.get(card)?.failureDomain;
  const row = rowOf(index, domain ?? card, index.domains.get(domain ?? card)?.parent);
  const next = row[row.indexOf(domain ?? card) + step];
  if (next === undefined) return undefined;
  if (domain !== undefined) {
    const hosts = [...ids].flatMap((each) => index.components.get(each)?.host ?? each);
    return moveInto(index, [...new Set(hosts)], next);
  }
  return index.hosts.has(card)
    ? undefined
    : { type: 'reorder', id: card, next, side: step > 0 ? 'after' : 'before' };
}
