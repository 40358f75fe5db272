import { storedLinkId } from '../../../../design/graph/device-cards.ts';
import { membersUsedBy, type TopologyIndex } from '../../../../design/graph/topology-index.ts';
import {
  componentRows,
  type Layout,
  type Shape,
} from '../../../../design/layout/layout-topology.ts';
import { detourOf, type Detour, type LinkLane } from '../../../../design/layout/link-path.ts';
import type { Rect } from '../../../../design/layout/rect.ts';
import type { RouteEnd } from '../../../../design/layout/route-link.ts';
import { canvasLanes } from '../../../../picture/drawn/canvas-lanes.ts';
import { flowsOf, possibleHolders } from '../../../../picture/drawn/flows.ts';
import { balancersFormOne } from '../../../../picture/drawn/joined-balancers.ts';
import { scopeOf } from '../../../../picture/drawn/scope.ts';
import type { Boxed } from '../../../../picture/drawn/table.ts';
import { membershipId } from '../../../store/membership.ts';

/**
 * Kinds of links:
 * - `forwards`: requests
 * - `stores-in`: API server to etcd
 * - `member`: between the members of an etcd cluster
 * - `peer`: between load balancers that all reach all masters
 * - `vrrp`, `kube-vip`: an endpoint and the members that can hold its address
 * - `move`: a VIP that moves to another holder
 */
export type LinkKind = 'forwards' | 'stores-in' | 'member' | 'peer' | 'vrrp' | 'kube-vip';

/** A line between two shapes. A link to a cluster has a line to each member. */
export interface Line {
  readonly id: string;
  /** The link or membership that is selected with the line. */
  readonly element: string;
  readonly kind: LinkKind;
  readonly from: string;
  readonly to: string;
  readonly standby: boolean;
  /** Not stored as a link in the design, so it cannot be selected or deleted. */
  readonly derived: boolean;
  /**
   * Drawn only while one of its ends is selected, because it is inside a card, or because another
   * line says the same.
   */
  readonly quiet?: boolean;
}

/** All lines of a design, and the lanes of those that run from row to row. */
export interface DrawnLines {
  readonly lines: readonly Line[];
  readonly lanes: ReadonlyMap<string, LinkLane>;
  readonly detours: ReadonlyMap<string, Detour>;
}

export type LinkEnd = { host: string | undefined; first: boolean; last: boolean };

/** More detours would take too long to find, and could not be told apart. */
const mostDetours = 40;

/** Cached, because the selection changes more often than the design. */
const known = new WeakMap<Layout, { readonly index: TopologyIndex; readonly drawn: DrawnLines }>();

export function drawnLines(index: TopologyIndex, layout: Layout): DrawnLines {
  const last = known.get(layout);
  if (last?.index === index) return last.drawn;
  const { shapes } = layout;
  const lines = [
    ...linkLines(index),
    ...membershipLines(index),
    ...peerLines(index, layout),
  ].filter(({ from, to }) => shapes.has(from) && shapes.has(to));
  const lanes = lanesOf(index, layout, lines);
  const drawn = { lines, lanes, detours: detoursOf(index, layout, lines, lanes) };
  known.set(layout, { index, drawn });
  return drawn;
}

function linkLines(index: TopologyIndex): Line[] {
  const balancers = joinedBalancers(index);
  return index.topology.links.flatMap((link): Line[] => {
    const { id, kind, from, to } = link;
    const standby = kind === 'forwards' && link.mode === 'standby';
    const base = { element: storedLinkId(id), kind, from, standby, derived: false };
    const host = index.components.get(from)?.host;
    const isInside = (target: string): boolean =>
      host !== undefined && index.components.get(target)?.host === host;
    if (kind === 'forwards' || !index.clusters.has(to)) {
      return [{ ...base, id, to, quiet: isInside(to) || balancers.includes(from) }];
    }
    return membersUsedBy(index, link)
      .filter((member) => !isInside(member))
      .map((member) => ({ ...base, id: `${id} ${member}`, to: member }));
  });
}

function membershipLines(index: TopologyIndex): Line[] {
  return index.topology.endpoints.flatMap((endpoint) =>
    possibleHolders(index, endpoint).map(({ id: member }, turn): Line => {
      const id = membershipId(endpoint.id, member);
      return {
        id,
        element: id,
        kind: endpoint.kind === 'vip' ? 'vrrp' : 'kube-vip',
        from: endpoint.id,
        to: member,
        // One holds the address, and the others take it over.
        standby: turn > 0,
        derived: false,
      };
    }),
  );
}

/** Joins the members of each cluster, and load balancers on masters that all reach all masters. */
function peerLines(index: TopologyIndex, { shapes }: Layout): Line[] {
  const groups = [
    ...index.topology.etcdClusters.map(({ id, members }) => ({
      id,
      kind: 'member' as const,
      peers: members.map(({ component }) => component),
    })),
    { id: 'balancers', kind: 'peer' as const, peers: joinedBalancers(index) },
  ];
  return groups.flatMap(({ id, kind, peers }) => {
    const ordered = peers
      .flatMap((peer) => shapes.get(peer) ?? [])
      .map((shape) => ({ id: shape.id, rect: inSlot(shapes, shape) }))
      .toSorted((a, b) => a.rect.y - b.rect.y || a.rect.x - b.rect.x);
    const pairs = ordered.slice(1).flatMap((to, at) => {
      const from = ordered[at];
      // Only neighbours in a row are joined.
      const isLevel = from !== undefined && Math.abs(from.rect.y - to.rect.y) < to.rect.height;
      return isLevel ? [[from.id, to.id] as const] : [];
    });
    // A moved card that has no row joins the nearest peer.
    for (const { id: alone, rect } of ordered) {
      const isMoved = Object.hasOwn(index.topology.layout, shapes.get(alone)?.parent ?? '');
      if (!isMoved || pairs.some((pair) => pair.includes(alone))) continue;
      const way = (other: Rect): number => Math.hypot(other.x - rect.x, other.y - rect.y);
      const [, nearest] = ordered.toSorted((a, b) => way(a.rect) - way(b.rect));
      if (nearest !== undefined) pairs.push([nearest.id, alone]);
    }
    return pairs.map(([from, to]): Line => {
      const line = `cluster:${id}:${to}`;
      return { id: line, element: line, kind, from, to, standby: false, derived: true };
    });
  });
}

/** Where a component would be with its card in its slot, so that a moved card keeps its lines. */
function inSlot(shapes: Layout['shapes'], { parent = '', rect }: Shape): Rect {
  const card = shapes.get(parent);
  return card?.slot === undefined ? rect : { ...rect, y: rect.y + card.slot.y - card.rect.y };
}

function joinedBalancers(index: TopologyIndex): readonly string[] {
  const hosts = new Set(index.controlPlanes.map(({ host }) => host));
  const balancers = index.loadBalancers.filter(({ host }) => hosts.has(host));
  if (balancers.length < 2) return [];
  const scope = scopeOf(index, {});
  const rows = index.topology.hosts.filter(({ id }) => hosts.has(id));
  const areJoined = balancersFormOne(index, scope, flowsOf(index, scope), rows);
  return areJoined ? balancers.map(({ id }) => id) : [];
}

/** The lanes of the links that run from row to row. */
function lanesOf(
  index: TopologyIndex,
  layout: Layout,
  lines: readonly Line[],
): ReadonlyMap<string, LinkLane> {
  const cardOf = (id: string): Boxed | undefined => {
    const card = index.components.get(id)?.host ?? id;
    const rect = layout.shapes.get(card)?.rect;
    return rect && { id: card, box: rect };
  };
  return canvasLanes(
    lines.flatMap(({ id, kind, from, to, standby }) => {
      const [source, target] = [cardOf(from), cardOf(to)];
      if (kind === 'member' || kind === 'peer') return [];
      if (source === undefined || target === undefined || source.id === target.id) return [];
      return [{ id, source, target, standby, kind: kind === 'stores-in' ? 'etcd' : 'request' }];
    }),
  );
}

export function linkEndOf(index: TopologyIndex, layout: Layout, id: string): LinkEnd {
  const host = index.components.get(id)?.host;
  if (host === undefined || !layout.shapes.has(host)) {
    return { host: undefined, first: true, last: true };
  }
  const rows = componentRows(index, host);
  return { host, first: rows[0]?.id === id, last: rows.at(-1)?.id === id };
}

/** Leads the lines of a moved card around the other cards, and other lines around the moved card. */
function detoursOf(
  index: TopologyIndex,
  layout: Layout,
  lines: readonly Line[],
  lanes: ReadonlyMap<string, LinkLane>,
): ReadonlyMap<string, Detour> {
  const detours = new Map<string, Detour>();
  const moved = Object.keys(index.topology.layout).flatMap((id) =>
    index.domains.has(id) ? [] : (layout.shapes.get(id)?.rect ?? []),
  );
  if (moved.length === 0) return detours;
  const cards = [...layout.shapes.values()].flatMap(({ kind, rect }) =>
    kind === 'host' || kind === 'endpoint' ? [rect] : [],
  );
  const endAt = (id: string): RouteEnd | undefined => {
    const { host = id, first, last } = linkEndOf(index, layout, id);
    const [shape, card] = [layout.shapes.get(id)?.rect, layout.shapes.get(host)?.rect];
    return shape && card && { shape, card, first, last };
  };
  for (const { id, kind, ...line } of lines) {
    if (detours.size === mostDetours) break;
    const [from, to] = [endAt(line.from), endAt(line.to)];
    if (from === undefined || to === undefined || from.card === to.card) continue;
    const avoided = moved.includes(from.card) || moved.includes(to.card) ? cards : moved;
    const detour = detourOf({ from, to, kind, lane: lanes.get(id) }, avoided, cards);
    if (detour !== undefined) detours.set(id, detour);
  }
  return detours;
}
