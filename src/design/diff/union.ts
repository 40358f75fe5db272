import { usedIds } from '../model/ids.ts';
import { findIntegrityIssues } from '../model/integrity.ts';
import { hasHolders, holderIds } from '../model/schema/endpoint-traits.ts';
import {
  elementCollections,
  type ElementCollection,
  type Endpoint,
  type Link,
  type Placement,
  type Topology,
} from '../model/topology.ts';
import type { TopologyDiff } from './diff-topologies.ts';

/**
 * Returns the second document plus the removed elements of the first one, for drawing the
 * differences. Removed elements keep their old placement, and a VIP lists its former members after
 * the current ones. Elements that would contradict the second document are omitted, for example a
 * link whose end is now of another kind. The result is only for drawing, because nobody designed
 * it.
 */
export function unionOf(before: Topology, after: Topology, diff: TopologyDiff): Topology {
  if (diff.elements.length === 0) return after;
  const used = usedIds(after);
  const removed = new Set(
    diff.elements.flatMap(({ id, change }) => (change === 'removed' && !used.has(id) ? [id] : [])),
  );
  const ghosts = <T extends { readonly id: string }>(old: readonly T[]): T[] =>
    old.filter(({ id }) => removed.has(id));
  const layout: Record<string, Placement> = { ...after.layout };
  for (const [id, placement] of Object.entries(before.layout)) {
    if (removed.has(id) && !Object.hasOwn(layout, id)) layout[id] = placement;
  }
  let union: Topology = {
    ...after,
    failureDomains: [...after.failureDomains, ...ghosts(before.failureDomains)],
    hosts: [...after.hosts, ...ghosts(before.hosts)],
    components: [...after.components, ...ghosts(before.components)],
    etcdClusters: [...after.etcdClusters, ...ghosts(before.etcdClusters)],
    endpoints: [
      ...withFormerMembers(before.endpoints, after.endpoints),
      ...ghosts(before.endpoints),
    ],
    links: [...after.links, ...ghosts<Link>(before.links)],
    layout,
  };
  // Removing an element can invalidate others, so the union is checked again.
  for (;;) {
    const faults = faultsOf(union);
    const next = faults.reduceRight((kept, fault) => without(kept, after, fault), union);
    if (next === union) return union;
    union = next;
  }
}

/** An invalid element (collection and index) or an invalid member of a VIP (also its index). */
interface Fault {
  readonly collection: ElementCollection;
  readonly at: number;
  readonly member: number | undefined;
}

/** Without duplicates, in the order of the lists. */
function faultsOf(union: Topology): Fault[] {
  const faults = new Map<string, Fault>();
  for (const { path } of findIntegrityIssues(union)) {
    const [key, list, at, member] = /^(\w+)\[(\d+)\](?:\.members\[(\d+)\](?=$))?/.exec(path) ?? [];
    const collection = elementCollections.find((each) => each === list);
    if (key === undefined || collection === undefined) continue;
    faults.set(key, {
      collection,
      at: Number(at),
      member: member === undefined ? undefined : Number(member),
    });
  }
  return [...faults.values()];
}

/** Removes an element or member that comes from the first document. */
function without(union: Topology, after: Topology, { collection, at, member }: Fault): Topology {
  if (at >= after[collection].length) {
    return { ...union, [collection]: union[collection].filter((_, place) => place !== at) };
  }
  const endpoint = union.endpoints[at];
  if (endpoint === undefined || member === undefined) return union;
  const members = holderIds(endpoint).filter((_, place) => place !== member);
  return { ...union, endpoints: union.endpoints.with(at, { ...endpoint, members } as Endpoint) };
}

function withFormerMembers(before: readonly Endpoint[], after: readonly Endpoint[]): Endpoint[] {
  const old = new Map(before.map((endpoint) => [endpoint.id, endpoint]));
  return after.map((endpoint) => {
    const former = holderIds(old.get(endpoint.id)).filter(
      (member) => !holderIds(endpoint).includes(member),
    );
    if (former.length === 0 || !hasHolders(endpoint)) return endpoint;
    return { ...endpoint, members: [...endpoint.members, ...former] };
  });
}
