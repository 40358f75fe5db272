import { indexTopology, nodeAddress } from '../design/graph/topology-index.ts';
import { virtualAddress } from '../design/graph/virtual-ips.ts';
import { isCloud } from '../design/model/environment.ts';
import { canonicalIp } from '../design/model/ip.ts';
import { hasAddress, isOnlyAName } from '../design/model/schema/endpoint-traits.ts';
import type { Host, LoadBalancer, Topology, VipEndpoint } from '../design/model/topology.ts';
import { nodeName } from './same-things.ts';

/** The address of a load balancer that becomes a VIP, while its host gets another address. */
export interface KeptAddress {
  readonly address: string;
  readonly vip: VipEndpoint;
  /** The host in the running design, and in the target design. */
  readonly before: Host;
  readonly after: Host;
}

/**
 * Finds a new VIP that has the present address of one of its own load balancers. The host must keep
 * its name and port, and run nothing else: certificates and etcd hold the address of a node or member.
 *
 * @param dead ids of lost hosts in `from`
 */
export function findAddressBecomingVip(
  from: Topology,
  to: Topology,
  dead: readonly string[] = [],
): KeptAddress | undefined {
  // Finds none in a cloud, or if the target has a DNS or direct endpoint, whose record would have
  // to change at the same moment.
  if (isCloud(to.cluster.environment) || to.endpoints.some(isOnlyAName)) return undefined;
  const running = from.endpoints.filter(hasAddress).map(({ address }) => canonicalIp(address));
  for (const vip of to.endpoints.filter((each) => each.kind === 'vip')) {
    const address = virtualAddress(vip);
    if (address === undefined || running.includes(address)) continue;
    const before = from.hosts.find((host) => ipOf(host) === address && !dead.includes(host.id));
    const after = before && to.hosts.find((host) => nodeName(host) === nodeName(before));
    if (before === undefined || after === undefined) continue;
    const [old, next] = [loneBalancerOn(from, before), loneBalancerOn(to, after)];
    if (old === undefined || next === undefined || old.port !== next.port) continue;
    const getsFirstVip = vip.members.includes(next.id) && !indexTopology(from).vipsOf.has(old.id);
    const others = from.hosts.flatMap((host) => (host === before ? [] : host.addresses));
    const isUnused = ![undefined, address, ...others.map(canonicalIp)].includes(ipOf(after));
    if (getsFirstVip && isUnused) return { address, vip, before, after };
  }
  return undefined;
}

const ipOf = (host: Host): string | undefined => canonicalIp(nodeAddress(host) ?? '');

/** Returns the load balancer of a host that has no other component. */
function loneBalancerOn(design: Topology, { id }: Host): LoadBalancer | undefined {
  const [first, ...others] = indexTopology(design).componentsOnHost.get(id) ?? [];
  return first?.kind === 'load-balancer' && others.length === 0 ? first : undefined;
}

/** Gives the addresses of `model` to the host that has its name. */
export function withAddressesOf(design: Topology, model: Host | undefined): Topology {
  if (model === undefined) return design;
  const hosts = design.hosts.map((host) =>
    nodeName(host) === nodeName(model) ? { ...host, addresses: model.addresses } : host,
  );
  return { ...design, hosts };
}
