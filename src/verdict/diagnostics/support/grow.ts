import { nextAddressLike, takenAddresses } from '../../../design/commands/parts/free-addresses.ts';
import { domainChain, hostOf, nodeAddress } from '../../../design/graph/topology-index.ts';
import { isCloud } from '../../../design/model/environment.ts';
import type {
  Component,
  ComponentKind,
  EtcdCluster,
  Host,
} from '../../../design/model/topology.ts';
import { freeAddress, freeAddressBeside } from './addresses.ts';
import { domainsOfKind, groupByDomain, hostsOf } from './domains.ts';
import type { Draft } from './draft.ts';
import { pointClientsToNew } from './point-clients-to.ts';

/**
 * This file has additions to a design for use in fixes. The commands also create the usual links.
 */

const hostPrefix: Readonly<Record<ComponentKind, string>> = {
  'load-balancer': 'lb',
  'control-plane': 'master',
  etcd: 'etcd',
  worker: 'worker',
};

/**
 * Adds a host for a component that joins `peers`, and returns its id. The host goes into the given
 * domain, otherwise into the zone with the fewest peers. It gets the next free address, if the
 * addresses of the design show which network that is.
 * @param what a kind, or the component that moves there, which then gives the host its name
 */
export function addPeerHost(
  draft: Draft,
  peers: readonly Component[],
  what: ComponentKind | Component,
  place = emptiestZone(draft, peers),
): string {
  const address = addressIn(draft, place, hostsOf(draft.index, peers));
  const taken = new Set(draft.index.topology.hosts.map(({ name }) => name.toLowerCase()));
  const [kind, own] = typeof what === 'string' ? [what, ''] : [what.kind, what.name];
  let n = draft.index.topology.components.filter((each) => each.kind === kind).length + 1;
  while (taken.has(`${hostPrefix[kind]}-${n}`)) n += 1;
  const isFree = own.trim() !== '' && !taken.has(own.toLowerCase());
  return draft.create({
    type: 'add-host',
    kind,
    name: isFree ? own : `${hostPrefix[kind]}-${n}`,
    ...(place === undefined ? {} : { failureDomain: place }),
    ...(address === undefined ? {} : { addresses: [address] }),
  });
}

/**
 * Returns the id of the zone with the fewest of the components. Undefined if there are no zones.
 */
export function emptiestZone(draft: Draft, components: readonly Component[]): string | undefined {
  const { groups } = groupByDomain(draft.index, components, 'zone');
  const counts = new Map(groups.map(({ domain, members }) => [domain.id, members.length]));
  const [first] = domainsOfKind(draft.index, 'zone').toSorted(
    (a, b) => (counts.get(a.id) ?? 0) - (counts.get(b.id) ?? 0),
  );
  return first?.id;
}

/**
 * The next free address after those of the peers, if the design has a host subnet at the location,
 * or if all hosts are in one network. Otherwise only the owner of the network knows a free one.
 */
function addressIn(
  { index }: Draft,
  place: string | undefined,
  peers: readonly Host[],
): string | undefined {
  const { topology } = index;
  const around = domainChain(index, place).map(({ id }) => id);
  const taken = takenAddresses(topology);
  for (const host of [...peers.toReversed(), ...topology.hosts]) {
    const known = nodeAddress(host);
    const next = known === undefined ? undefined : nextAddressLike(topology, known, around, taken);
    if (next !== undefined) return next;
  }
  const own = topology.network.hostSubnets.find(
    ({ failureDomain }) => failureDomain !== undefined && around.includes(failureDomain),
  );
  return own === undefined
    ? freeAddressBeside(index, topology.hosts)
    : freeAddress(index, own.cidr);
}

/** Adds a host with a master, and if etcd is stacked, also with an etcd member. */
export function addMaster(draft: Draft, place?: string): void {
  const { index } = draft;
  const stacked = index.topology.etcdClusters.some(({ placement }) => placement === 'stacked');
  const host = addPeerHost(draft, index.controlPlanes, 'control-plane', place);
  addTo(draft, host, 'control-plane');
  if (stacked || index.topology.etcdClusters.length === 0) addTo(draft, host, 'etcd');
}

/** Adds a voter: with its own master if etcd is stacked, otherwise on its own host. */
export function addVoter(draft: Draft, cluster: EtcdCluster, place?: string): void {
  if (cluster.placement === 'external') {
    const members = draft.index.etcdMembers;
    addTo(draft, addPeerHost(draft, members, 'etcd', place), 'etcd');
    return;
  }
  const bare = draft.index.controlPlanes.find(
    (master) =>
      place === undefined &&
      !(draft.index.componentsOnHost.get(master.host) ?? []).some(({ kind }) => kind === 'etcd'),
  );
  if (bare === undefined) addMaster(draft, place);
  else addTo(draft, bare.host, 'etcd');
}

/**
 * Adds a load balancer on its own host, and returns its id. The host goes into the given domain,
 * otherwise into the zone with the fewest load balancers. If there is exactly one VIP, the load
 * balancer joins it.
 */
export function addLoadBalancer(
  draft: Draft,
  place = emptiestZone(draft, draft.index.loadBalancers),
): string {
  const peers = draft.index.loadBalancers;
  const beside = peers.length > 0 ? peers : draft.index.controlPlanes;
  const host = addPeerHost(draft, beside, 'load-balancer', place);
  const added = addTo(draft, host, 'load-balancer');
  // Clients use the same port for all of them.
  const [partner] = peers;
  if (partner !== undefined) draft.patch('components', added, { port: partner.port });
  return added;
}

/** Adds a component to a host. It takes the host's name if that suits the kind (`master-4`). */
export function addTo(draft: Draft, host: string, kind: ComponentKind): string {
  const { components } = draft.index.topology;
  const name = draft.index.hosts.get(host)?.name ?? '';
  const fits =
    name.startsWith(`${hostPrefix[kind]}-`) && !components.some((each) => each.name === name);
  const named = fits ? { name } : {};
  return draft.create({ type: 'add-component', kind, target: { host }, ...named });
}

/**
 * Adds a VIP for load balancers without one, by default with a free address from their common
 * subnet.
 */
export function addVip(draft: Draft, members: readonly string[], known?: string): void {
  const vip = draft.create({ type: 'add-endpoint', kind: 'vip' });
  const joined = draft.index.topology.endpoints.find(({ id }) => id === vip);
  for (const member of members) {
    const already = joined?.kind === 'vip' && joined.members.includes(member);
    if (!already) draft.run({ type: 'connect', from: member, to: vip });
  }
  const hosts = members.flatMap((member) => {
    const component = draft.index.components.get(member);
    return component === undefined ? [] : (hostOf(draft.index, component) ?? []);
  });
  const address = known ?? freeAddressBeside(draft.index, hosts);
  if (address !== undefined) draft.patch('endpoints', vip, { address });
  pointClientsToNew(draft, vip);
}

/**
 * Adds load balancing in front of masters: the cloud's load balancer where VRRP does not work,
 * otherwise two load balancers with a VIP.
 */
export function addLoadBalancing(draft: Draft): void {
  const { environment } = draft.index.topology.cluster;
  if (isCloud(environment)) {
    const id = draft.create({ type: 'add-endpoint', kind: 'cloud-lb', provider: environment });
    pointClientsToNew(draft, id);
    return;
  }
  const members = [addLoadBalancer(draft), addLoadBalancer(draft)];
  const vips = draft.index.topology.endpoints.filter(({ kind }) => kind === 'vip');
  if (vips.length === 0) addVip(draft, members);
}
