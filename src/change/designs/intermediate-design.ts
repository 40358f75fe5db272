import { remove } from '../../design/commands/elements/remove.ts';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { clusterOfOwnMembers, usesOwnMembers } from '../../design/graph/witness.ts';
import { canonicalIp } from '../../design/model/network/ip.ts';
import { endpointLocationIds } from '../../design/model/load-balancing/outside-balancer.ts';
import {
  hasAddress,
  hasHolders,
  vipMemberIds,
  type EndpointWith,
} from '../../design/model/schema/endpoint-traits.ts';
import type {
  Component,
  Endpoint,
  EtcdCluster,
  Link,
  Topology,
} from '../../design/model/topology.ts';
import { domainsNeededBy } from '../../design/graph/lost-with.ts';

/**
 * This file has the intermediate designs between the running and the target design. Elements that
 * stay have the same id in both. Every function returns a valid design that could run.
 */

type HasId = { readonly id: string };

export type AddressedEndpoint = EndpointWith<'address'>;

/**
 * Returns the running endpoint that must be removed before the new `endpoint` can start: it has the
 * same address, or both are kube-vip, of which a master runs only one.
 */
export function endpointReplacedBy(
  now: Topology,
  goal: Topology,
  endpoint: Endpoint,
): AddressedEndpoint | undefined {
  const address = hasAddress(endpoint) ? canonicalIp(endpoint.address) : undefined;
  if (address === undefined || now.endpoints.some(({ id }) => id === endpoint.id)) return undefined;
  return now.endpoints
    .filter(hasAddress)
    .filter(
      (old) =>
        canonicalIp(old.address) === address ||
        (old.kind === 'kube-vip' && endpoint.kind === old.kind),
    )
    .find((old) => goal.endpoints.every(({ id }) => id !== old.id));
}

/**
 * Adds components and endpoints of the target design, with their hosts, memberships and links to
 * existing elements. A VIP is added with its first load balancer, unless its address is still taken.
 */
export function withAddedElements(
  now: Topology,
  goal: Topology,
  arriving: Iterable<string>,
): Topology {
  const ids = new Set(arriving);
  for (const endpoint of goal.endpoints) {
    if (endpoint.kind !== 'vip' || endpointReplacedBy(now, goal, endpoint) !== undefined) continue;
    if (endpoint.members.some((id) => ids.has(id))) ids.add(endpoint.id);
  }
  const components = appendByIds(now.components, goal.components, ids);
  const there = new Set(components.map(({ id }) => id));
  const hosts = new Set(components.map(({ host }) => host));
  const mergeMembers = (all: readonly string[], members: readonly string[]): string[] => [
    ...all.filter((id) => there.has(id)),
    ...members.filter((id) => ids.has(id) && there.has(id) && !all.includes(id)),
  ];
  const endpoints = appendByIds(now.endpoints, goal.endpoints, ids).map((endpoint) => {
    if (!hasHolders(endpoint)) return endpoint;
    const wanted = goal.endpoints.find(({ id }) => id === endpoint.id);
    const isNew = !now.endpoints.includes(endpoint);
    return {
      ...endpoint,
      members: isNew
        ? endpoint.members.filter((id) => there.has(id))
        : mergeMembers(endpoint.members, vipMemberIds(wanted)),
    };
  });
  const ends = new Set([...there, ...endpoints.map(({ id }) => id)]);
  const etcdClusters = withAddedEtcdMembers(now.etcdClusters, goal.etcdClusters, ids);
  for (const { id } of etcdClusters) ends.add(id);
  const added = {
    ...now,
    hosts: appendByIds(now.hosts, goal.hosts, hosts),
    components,
    etcdClusters,
    endpoints,
    links: [
      ...appendByIds(
        now.links,
        goal.links,
        new Set(
          goal.links
            .filter(
              ({ from, to }) => ends.has(from) && ends.has(to) && (ids.has(from) || ids.has(to)),
            )
            .map(({ id }) => id),
        ),
      ),
      ...temporaryLinks(now, goal, ids),
    ],
  };
  // kubeadm gives a joining master the endpoint list of the others, until `switchToOwnMembers`.
  const own = clusterOfOwnMembers(indexTopology(goal));
  const shared = etcdClusters.find(
    ({ id, placement }) => id === own?.id && placement === 'external',
  );
  return shared === undefined || usesOwnMembers(indexTopology(now))
    ? added
    : withEtcdLinksToCluster(added, shared, (link) => !now.links.includes(link));
}

/** Points the masters' links to etcd, or those that `isMeant` selects, at the whole cluster. */
export function withEtcdLinksToCluster(
  design: Topology,
  { id: to }: EtcdCluster,
  isMeant: (link: Link) => boolean = () => true,
): Topology {
  const isMoved = (link: Link): boolean => link.kind === 'stores-in' && isMeant(link);
  const linked = new Set(design.links.flatMap((link) => (link.to === to ? link.from : [])));
  const links = design.links.flatMap((link) => {
    if (!isMoved(link) || link.to === to) return link;
    if (linked.has(link.from)) return [];
    linked.add(link.from);
    return { ...link, to };
  });
  return { ...design, links };
}

/**
 * Returns temporary links while old and new hosts coexist: from new load balancers to old masters,
 * and from old endpoints and load balancers to new masters. Neither design contains these links.
 */
function temporaryLinks(now: Topology, goal: Topology, ids: ReadonlySet<string>): Link[] {
  const wanted = new Set([...goal.components, ...goal.endpoints].map(({ id }) => id));
  const there = new Set(now.components.map(({ id }) => id));
  const isMaster = ({ kind }: Component): boolean => kind === 'control-plane';
  const isLeaving = ({ id }: HasId): boolean => !wanted.has(id);
  const isArriving = ({ id }: HasId): boolean => ids.has(id) && !there.has(id);
  const leading = new Set(
    now.links.flatMap(({ kind, from }) => (kind === 'forwards' ? [from] : [])),
  );
  const oldWays = [...now.components, ...now.endpoints].filter(
    (each) => isLeaving(each) && leading.has(each.id),
  );
  const newWays = goal.components.filter(
    (each) => each.kind === 'load-balancer' && isArriving(each),
  );
  const oldMasters = now.components.filter((each) => isMaster(each) && isLeaving(each));
  const newMasters = goal.components.filter((each) => isMaster(each) && isArriving(each));
  const forwardLinks = (ways: readonly HasId[], masters: readonly HasId[]): Link[] =>
    ways.flatMap(({ id: from }) =>
      masters.map(({ id: to }): Link => ({
        kind: 'forwards',
        id: `${from}-to-${to}`,
        from,
        to,
        mode: 'active',
      })),
    );
  return [...forwardLinks(newWays, oldMasters), ...forwardLinks(oldWays, newMasters)];
}

function withAddedEtcdMembers(
  now: readonly EtcdCluster[],
  goal: readonly EtcdCluster[],
  ids: ReadonlySet<string>,
): EtcdCluster[] {
  const addedMembersOf = ({ members }: EtcdCluster): EtcdCluster['members'] =>
    members.filter(({ component }) => ids.has(component));
  const known = new Set(now.map(({ id }) => id));
  return [
    ...now.map((cluster) => {
      const wanted = goal.find(({ id }) => id === cluster.id);
      const more = wanted === undefined ? [] : addedMembersOf(wanted);
      return more.length === 0 ? cluster : { ...cluster, members: [...cluster.members, ...more] };
    }),
    ...goal
      .filter((cluster) => !known.has(cluster.id) && addedMembersOf(cluster).length > 0)
      .map((cluster) => ({ ...cluster, members: addedMembersOf(cluster) })),
  ];
}

/** Returns the first list, plus those elements of the second list that have one of the ids. */
function appendByIds<T extends HasId>(
  now: readonly T[],
  goal: readonly T[],
  ids: ReadonlySet<string>,
): T[] {
  const known = new Set(now.map(({ id }) => id));
  return [...now, ...goal.filter(({ id }) => ids.has(id) && !known.has(id))];
}

/**
 * Removes elements. Also removes hosts without components and VIPs without members, if the target
 * design does not have them.
 */
export function withoutElements(
  now: Topology,
  goal: Topology,
  leaving: readonly string[],
): Topology {
  const there = new Set(
    [now.components, now.endpoints, now.hosts].flatMap((list) => list.map(({ id }) => id)),
  );
  const rest = removeElementsById(
    now,
    leaving.filter((id) => there.has(id)),
  );
  const wanted = new Set([...goal.hosts, ...goal.endpoints].map(({ id }) => id));
  const used = new Set(rest.components.map(({ host }) => host));
  const empty = [
    ...rest.hosts.filter(({ id }) => !used.has(id)),
    ...rest.endpoints.filter((endpoint) => hasHolders(endpoint) && endpoint.members.length === 0),
  ];
  return removeElementsById(
    rest,
    empty.flatMap(({ id }) => (wanted.has(id) ? [] : [id])),
  );
}

function removeElementsById(topology: Topology, ids: readonly string[]): Topology {
  return remove.apply(topology, { type: 'remove', ids }, keepUnchanged);
}

const keepUnchanged = (topology: Topology): Topology => topology;

/**
 * Changes the links between existing elements to those of the target design, including their mode.
 */
export function withTargetLinks(
  now: Topology,
  goal: Topology,
  isMeant: (link: Link) => boolean,
): Topology {
  const ids = new Set(
    [now.components, now.endpoints, now.etcdClusters].flatMap((list) => list.map(({ id }) => id)),
  );
  const wanted = new Map(goal.links.map((link) => [link.id, link]));
  const known = new Set(
    [goal.components, goal.endpoints, goal.etcdClusters].flatMap((list) =>
      list.map(({ id }) => id),
    ),
  );
  const kept = now.links.flatMap((link) => {
    if (!isMeant(link) || !known.has(link.from) || !known.has(link.to)) return [link];
    return wanted.get(link.id) ?? [];
  });
  const there = new Set(kept.map(({ id }) => id));
  const come = goal.links.filter(
    (link) => isMeant(link) && !there.has(link.id) && ids.has(link.from) && ids.has(link.to),
  );
  return { ...now, links: [...kept, ...come] };
}

/**
 * Removes failure domains that are no longer used and not in the target design. A host without a
 * location in the target design loses its own, unless an endpoint such as a cloud load balancer
 * still uses locations.
 */
export function withoutUnusedDomains(now: Topology, goal: Topology): Topology {
  const served = now.endpoints.flatMap(endpointLocationIds);
  const wanted = new Map(goal.hosts.map((host) => [host.id, host]));
  const hosts = now.hosts.map((host) => {
    const said = wanted.get(host.id);
    const isOpen = said !== undefined && said.failureDomain === undefined && served.length === 0;
    return isOpen && host.failureDomain !== undefined
      ? { ...host, failureDomain: undefined }
      : host;
  });
  const index = indexTopology(now);
  const used = new Set(goal.failureDomains.map(({ id }) => id));
  for (const place of [
    ...served,
    ...hosts.flatMap(({ failureDomain, storage }) => [failureDomain, storage]),
  ]) {
    for (const { id } of domainsNeededBy(index, place)) used.add(id);
  }
  return { ...now, hosts, failureDomains: now.failureDomains.filter(({ id }) => used.has(id)) };
}
