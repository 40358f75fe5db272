import { diffTopologies, type TopologyDiff } from '../../../../design/diff/diff-topologies.ts';
import { withLinkIdsOf } from '../../../../design/diff/link-ids.ts';
import { withMappedIds } from '../../../../design/diff/match-elements.ts';
import { removedTwinId, reusedIds } from '../../../../design/diff/reused-ids.ts';
import { withRemovedElements } from '../../../../design/diff/union.ts';
import type { Layout } from '../../../../design/layout/layout.ts';
import { vipMemberIds } from '../../../../design/model/schema/endpoint-traits.ts';
import { withDeviceCards } from '../../../../design/graph/device-cards.ts';
import {
  indexTopology,
  nodeAddress,
  type TopologyIndex,
} from '../../../../design/graph/topology-index.ts';
import { rectsOverlap } from '../../../../design/layout/rect.ts';
import { layoutTopology } from '../../../../design/layout/layout-topology.ts';
import type { Endpoint, Host, Link, Topology } from '../../../../design/model/topology.ts';
import { membershipId } from '../../../../design/graph/connections.ts';
import type { Mark } from './preview.ts';
import { locationsIn } from '../../../../design/model/storage.ts';

/** An element that moved. `from` is the id of the shape at its previous location. */
export interface ComparedMove {
  readonly id: string;
  readonly from: string;
}

export interface ComparedScene {
  /** The later state, together with elements that only the earlier one has. */
  readonly index: TopologyIndex;
  /** The later state alone. */
  readonly later: TopologyIndex;
  readonly layout: Layout;
  readonly marks: ReadonlyMap<string, Mark>;
  readonly moves: readonly ComparedMove[];
  /** The previous address or name of each shape whose address or name changed, by id. */
  readonly formerly: ReadonlyMap<string, string>;
}

/**
 * Two versions of a design as one picture.
 * @param traces for the list of changes: a moved host is also drawn where it was, and a link is marked
 * only if it is a change in that list
 */
export function buildComparisonScene(from: Topology, to: Topology, traces = false): ComparedScene {
  const later = withDeviceCards(indexTopology(to));
  const { topology: after } = later;
  const earlier = withDeviceCards(indexTopology(withoutReusedIds(from, to))).topology;
  const before = withLinkIdsOf(earlier, after);
  const whole = diffTopologies(before, after);
  const diff = traces ? withoutImpliedLinks(whole) : whole;
  const moved = diff.elements.filter(
    ({ collection, place }) => traces && collection === 'hosts' && place?.from != null,
  );
  const ids = new Set(moved.map(({ id }) => id));
  const { index, layout } = layOutUnion(
    withFormerCopies(withRemovedElements(before, after, diff), before, ids),
    after,
  );
  const traced = [...index.hosts.keys(), ...index.components.keys()].filter(isFormerCopy);
  return {
    index,
    later,
    layout,
    marks: new Map([...changeMarksOf(diff), ...traced.map((id) => [id, 'former'] as const)]),
    moves: diff.elements.flatMap(({ id, place }) => {
      const from = ids.has(id) ? formerCopyId(id) : place?.from;
      return from != null && layout.shapes.has(from) ? [{ id, from }] : [];
    }),
    formerly: formerAddressesOrNames(diff),
  };
}

/** Gives a removed host another id if a new host has its id, so that both are drawn. */
function withoutReusedIds(before: Topology, after: Topology): Topology {
  const reused = reusedIds(before, after);
  if (reused.size === 0) return before;
  const idOf = (id: string): string => (reused.has(id) ? removedTwinId(id) : id);
  const places = Object.entries(before.layout).map(([id, at]) => [idOf(id), at] as const);
  return { ...withMappedIds(before, idOf), layout: Object.fromEntries(places) };
}

/**
 * Drops the link changes that follow from adding or removing an element. These links share their
 * lines with unchanged ones, which would look changed too.
 */
function withoutImpliedLinks(diff: TopologyDiff): TopologyDiff {
  const swapped = new Set(
    diff.elements.flatMap(({ id, before, after }) => (before && after ? [] : [id])),
  );
  const isImplied = (link: Link): boolean => swapped.has(link.from) || swapped.has(link.to);
  const elements = diff.elements.filter(
    (each) => each.collection !== 'links' || !isImplied((each.after ?? each.before) as Link),
  );
  return { ...diff, elements };
}

/** The id of the copy that shows an element's earlier location. Real ids never contain a space. */
const formerCopyId = (id: string): string => `former ${id}`;
const isFormerCopy = (id: string): boolean => id.startsWith(formerCopyId(''));

/** Adds an unconnected copy of each of these hosts, in its earlier location. */
function withFormerCopies(union: Topology, before: Topology, ids: ReadonlySet<string>): Topology {
  if (ids.size === 0) return union;
  const zones = new Set(union.failureDomains.map(({ id }) => id));
  const hosts = before.hosts.filter(
    (host) => ids.has(host.id) && zones.has(host.failureDomain ?? ''),
  );
  const copied = new Set(hosts.map(({ id }) => id));
  const places = Object.entries(before.layout).filter(([id]) => copied.has(id));
  return {
    ...union,
    hosts: [...union.hosts, ...hosts.map((host) => ({ ...host, id: formerCopyId(host.id) }))],
    components: [
      ...union.components,
      ...before.components
        .filter(({ host }) => copied.has(host))
        .map((each) => ({ ...each, id: formerCopyId(each.id), host: formerCopyId(each.host) })),
    ],
    layout: {
      ...union.layout,
      ...Object.fromEntries(places.map(([id, at]) => [formerCopyId(id), at])),
    },
  };
}

function formerAddressesOrNames({ elements }: TopologyDiff): ReadonlyMap<string, string> {
  const values = new Map<string, string>();
  for (const { id, collection, before, after } of elements) {
    if (before === null || after === null) continue;
    const [was, is] = [before, after].map((element) => [
      collection === 'hosts' ? nodeAddress(element as Host) : element['address'],
      element['name'],
    ]);
    const value = was?.find((each, at) => each !== is?.[at]);
    if (typeof value === 'string' && value !== '') values.set(id, value);
  }
  return values;
}

function changeMarksOf({ elements }: TopologyDiff): ReadonlyMap<string, Mark> {
  const marks = new Map<string, Mark>();
  for (const { id, change, before, after } of elements) {
    // If another kind of element now has the same id, mark the new element.
    if (change !== 'removed' || !marks.has(id)) marks.set(id, change);
    const [old, now] = [before, after].map((each) => vipMemberIds((each ?? undefined) as Endpoint));
    for (const member of now ?? []) {
      if (!old?.includes(member)) marks.set(membershipId(id, member), 'added');
    }
    for (const member of old ?? []) {
      if (!now?.includes(member)) marks.set(membershipId(id, member), 'removed');
    }
  }
  return marks;
}

/**
 * Lays out the combined design. Deleted elements move aside if something else is now in their
 * place.
 */
function layOutUnion(union: Topology, after: Topology): { index: TopologyIndex; layout: Layout } {
  const index = indexTopology(union);
  const layout = layoutTopology(index);
  const there = new Set(
    [...locationsIn(after), ...after.hosts, ...after.endpoints].map(({ id }) => id),
  );
  const shapes = [...layout.shapes.values()].filter(({ kind }) => kind !== 'component');
  const covered = shapes.filter(
    ({ id, rect, parent }) =>
      !there.has(id) &&
      Object.hasOwn(union.layout, id) &&
      shapes.some(
        (other) => other.id !== id && other.parent === parent && rectsOverlap(other.rect, rect),
      ),
  );
  if (covered.length === 0) return { index, layout };
  const kept = { ...union.layout };
  for (const { id } of covered) delete kept[id];
  const moved = indexTopology({ ...union, layout: kept });
  return { index: moved, layout: layoutTopology(moved) };
}
