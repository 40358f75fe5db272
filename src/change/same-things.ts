import { endpointPort } from '../design/graph/endpoint-target.ts';
import {
  etcdAccessOf,
  indexTopology,
  nodeAddress,
  votersOf,
} from '../design/graph/topology-index.ts';
import { virtualAddress } from '../design/graph/virtual-ips.ts';
import { groupBy } from '../design/model/group-by.ts';
import { freeId, usedIds } from '../design/model/ids.ts';
import { canonicalIp } from '../design/model/ip.ts';
import { withLocations } from '../design/model/outside-balancer.ts';
import {
  hasAddress,
  hasHolders,
  isOutsideBalancer,
} from '../design/model/schema/endpoint-traits.ts';
import type { Component, Endpoint, EtcdCluster, Host, Topology } from '../design/model/topology.ts';

/**
 * Gives the elements of the first design the ids of the same elements in the second one, and all
 * other elements different ids. Designs that were drawn or imported separately have unrelated ids.
 * Hosts are the same if their first address is equal, or if one has none, their name. A lost host
 * has no counterpart. Components of the same kind on the same host are the same.
 */
export function withIdsOf(from: Topology, to: Topology, dead: ReadonlySet<string>): Topology {
  const names = new Map<string, string>();
  const nameOf = (id: string): string => names.get(id) ?? id;
  const match = <T extends { readonly id: string }>(
    olds: readonly T[],
    news: readonly T[],
    keys: readonly ((element: T, isOld: boolean) => string | undefined)[],
    isSame: (old: T, now: T) => boolean = () => true,
  ): void => {
    const left = new Set(olds);
    const open = new Set(news);
    for (const key of keys) {
      const byKey = groupBy([...left], (old) => key(old, true));
      for (const now of open) {
        const old = byKey
          .get(key(now, false) ?? '')
          ?.find((each) => left.has(each) && isSame(each, now));
        if (old === undefined) continue;
        left.delete(old);
        open.delete(now);
        names.set(old.id, now.id);
      }
    }
  };
  const byId = ({ id }: { readonly id: string }): string => id;

  match(from.failureDomains, to.failureDomains, [
    ({ kind, id }) => `${kind} ${id}`,
    ({ kind, name }) => `${kind} ${name}`,
  ]);
  match(
    from.hosts,
    to.hosts,
    [byId, ({ name }) => lower(name), addressOf],
    (old, now) => !dead.has(old.id) && isSameHost(old, now),
  );
  const hostId = (id: string, isOld: boolean): string => (isOld ? nameOf(id) : id);
  const [oldMain, newMain] = [mainCluster(from), mainCluster(to)];
  match(from.etcdClusters, to.etcdClusters, [
    (cluster) =>
      cluster.id === oldMain?.id || cluster.id === newMain?.id ? undefined : cluster.id,
  ]);
  if (oldMain !== undefined && newMain !== undefined) names.set(oldMain.id, newMain.id);
  match<Component>(
    from.components,
    to.components,
    [byId, ({ kind, host }, isOld) => `${kind} ${hostId(host, isOld)}`],
    // An unrelated host can have the same id in both designs, so hosts are compared too. What must
    // start anew counts as another component: a member that moves to another etcd cluster, and
    // whatever runs in another way.
    (old, now) =>
      old.kind === now.kind &&
      names.get(old.host) === now.host &&
      nameOf(clusterOf(from, old.id)) === clusterOf(to, now.id) &&
      runsAs(from, old) === runsAs(to, now),
  );
  // The holder of a VIP listens on only one port, so a VIP with another port replaces the old one.
  const keepsPort = (old: Endpoint, now: Endpoint): boolean =>
    old.kind !== 'vip' ||
    virtualAddress(old) === undefined ||
    endpointPort(indexTopology(from), old) === endpointPort(indexTopology(to), now);
  match<Endpoint>(
    from.endpoints,
    to.endpoints,
    [byId, ({ kind }) => kind],
    (old, now) => isSameEndpoint(old, now) && keepsPort(old, now),
  );
  const linkKey = ({ kind, from: a, to: b }: Topology['links'][number], isOld: boolean): string =>
    isOld ? `${kind} ${nameOf(a)} ${nameOf(b)}` : `${kind} ${a} ${b}`;
  // Links need the new ids of all other elements, including those that are not in the second
  // design.
  const used = new Set([...usedIds(to), ...usedIds(from)]);
  const wanted = usedIds(to);
  const apart = (id: string): void => {
    if (names.has(id) || !wanted.has(id)) return;
    const free = freeId(`${id}-old`, used);
    used.add(free);
    names.set(id, free);
  };
  for (const list of [
    from.failureDomains,
    from.hosts,
    from.components,
    from.etcdClusters,
    from.endpoints,
  ]) {
    for (const { id } of list) apart(id);
  }
  match(from.links, to.links, [linkKey]);
  for (const { id } of from.links) apart(id);
  return renamed(from, nameOf);
}

/** Id of the etcd cluster that a component is a member of. Empty if there is none. */
function clusterOf({ etcdClusters }: Topology, component: string): string {
  const isMember = (member: EtcdCluster['members'][number]): boolean =>
    member.component === component;
  return etcdClusters.find(({ members }) => members.some(isMember))?.id ?? '';
}

/**
 * Tells apart what cannot change while it runs: the node of a worker that becomes a master must leave
 * the cluster, and an etcd member cannot move between a pod of kubeadm and a service.
 */
function runsAs({ components, etcdClusters }: Topology, { id, kind, host }: Component): string {
  const isMaster = components.some((each) => each.kind === 'control-plane' && each.host === host);
  if (kind === 'worker') return isMaster ? 'master' : 'worker';
  if (kind !== 'etcd' || !isMaster) return '';
  const isMember = ({ members }: EtcdCluster): boolean =>
    members.some(({ component }) => component === id);
  return etcdClusters.find(isMember)?.placement === 'stacked' ? 'pod' : '';
}

function lower(name: string): string {
  return name.trim().toLowerCase();
}

function addressOf(host: Host): string | undefined {
  const address = nodeAddress(host);
  return address === undefined ? undefined : (canonicalIp(address) ?? address);
}

export function isSameHost(a: Host, b: Host): boolean {
  const [one, other] = [addressOf(a), addressOf(b)];
  if (one === undefined || other === undefined) return lower(a.name) === lower(b.name);
  return one === other;
}

/**
 * Returns the Kubernetes node name of a host. A cluster cannot have two nodes with the same name.
 */
export function nodeName({ name }: Host): string {
  return lower(name);
}

function isSameEndpoint(a: Endpoint, b: Endpoint): boolean {
  if (a.kind !== b.kind) return false;
  if (!hasAddress(a) || !hasAddress(b)) return true;
  const [one, other] = [a.address, b.address].map((text) => canonicalIp(String(text)) ?? text);
  return one === '' || other === '' || one === other;
}

/** Returns the etcd cluster of the first master that has one. */
export function mainCluster(topology: Topology): EtcdCluster | undefined {
  const index = indexTopology(topology);
  for (const master of index.controlPlanes) {
    const access = etcdAccessOf(index, master);
    if (access !== undefined) return access.cluster;
  }
  return topology.etcdClusters.find((cluster) => votersOf(index, cluster).length > 0);
}

function renamed(topology: Topology, nameOf: (id: string) => string): Topology {
  const place = <T extends string>(
    element: object,
    field: T,
    value: string | undefined,
  ): Partial<Record<T, string>> =>
    field in element && value !== undefined
      ? ({ [field]: nameOf(value) } as Partial<Record<T, string>>)
      : {};
  const at = <T extends { id: string }>(element: T): T => ({ ...element, id: nameOf(element.id) });
  return {
    ...topology,
    failureDomains: topology.failureDomains.map((each) => ({
      ...at(each),
      ...place(each, 'parent', each.parent),
    })),
    hosts: topology.hosts.map((each) => ({
      ...at(each),
      ...place(each, 'failureDomain', each.failureDomain),
    })),
    components: topology.components.map((each) => ({ ...at(each), host: nameOf(each.host) })),
    etcdClusters: topology.etcdClusters.map((each) => ({
      ...at(each),
      members: each.members.map((member) => ({ ...member, component: nameOf(member.component) })),
    })),
    endpoints: topology.endpoints.map((each) => {
      if (isOutsideBalancer(each)) return withLocations(at(each), nameOf);
      return hasHolders(each) ? { ...at(each), members: each.members.map(nameOf) } : at(each);
    }),
    links: topology.links.map((each) => ({
      ...at(each),
      from: nameOf(each.from),
      to: nameOf(each.to),
    })),
  };
}
