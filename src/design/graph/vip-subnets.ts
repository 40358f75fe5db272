import { cidrContains, ipFamily } from '../model/network/ip.ts';
import type { FailureDomain, Host } from '../model/topology.ts';
import { nodeAddress, domainChain, type TopologyIndex } from './topology-index.ts';
import { apiComponents, hostsOf } from './domains.ts';
import { shareLayer2 } from './segments.ts';
import { groupBy } from '../model/utils/group-by.ts';
import {
  hostOrNeighbourAddress,
  vipHostsByPriority,
  networkSiteOf,
  networkZoneOf,
  sitesOfVip,
  subnetOf,
  vipHostsOf,
  vipOrFirstHostAddress,
  type Subnet,
  type VirtualIp,
} from './virtual-ips.ts';

/** This file finds the hosts of a VIP that are outside its subnet, so that it cannot move there. */

type Strays = { readonly host: Host; readonly subnet: Subnet }[];

/**
 * Returns the hosts that may hold the VIP but are outside its subnet. If the VIP has no address
 * yet, they are compared with the first holder.
 */
export function vipHostsOutsideSubnet(index: TopologyIndex, endpoint: VirtualIp): Strays {
  const vip = vipOrFirstHostAddress(index, endpoint);
  const byAddress = vip === undefined ? [] : offSubnetHostsByAddress(index, endpoint, vip);
  const byLocation = offSubnetHostsByLocation(index, endpoint, vip);
  const includesHost = (strays: Strays, host: Host): boolean =>
    strays.some((each) => each.host === host);
  const strays = [
    // If the host's location has its own subnet, the mismatch counts as `declared`, so the user is
    // not asked again.
    ...byAddress.map(({ host, subnet }) => ({
      host,
      subnet: { ...subnet, declared: subnet.declared || includesHost(byLocation, host) },
    })),
    ...byLocation.filter(
      ({ host }) => !includesHost(byAddress, host) && !addressFitsZoneSubnet(index, endpoint, host),
    ),
  ];
  return straysGivenSegments(index, endpoint, strays);
}

/**
 * Adds the hosts on another `segment` to the `strays` that addresses suggest. One segment excuses
 * no stray, because a layer-2 network does not make two subnets one.
 */
function straysGivenSegments(index: TopologyIndex, endpoint: VirtualIp, strays: Strays): Strays {
  const holders = vipHostsByPriority(index, endpoint);
  const inside = holders.filter((host) => strays.every((each) => each.host !== host));
  const home = inside.find((host) =>
    holders.some((other) => areOnDifferentSegments(index, host, other)),
  );
  const apart = holders.filter((host) => home && areOnDifferentSegments(index, home, host));
  return [
    ...apart.map((host) => ({ host, subnet: { cidr: '', declared: true } })),
    ...strays.filter(({ host }) => !apart.includes(host)),
  ];
}

/** The address of a VIP's host that is compared with `vip`. Undefined if it has none of that family. */
export function holderAddressFor(
  index: TopologyIndex,
  endpoint: VirtualIp,
  host: Host,
  vip: string,
): string | undefined {
  return [hostOrNeighbourAddress(index, endpoint, host) ?? '', ...host.addresses].find(
    (address) => ipFamily(address) !== undefined && ipFamily(address) === ipFamily(vip),
  );
}

/** The subnets of the masters, etcd members and load balancers, by zone. */
export function subnetsByZone(
  index: TopologyIndex,
  without: readonly Host[] = [],
): ReadonlyMap<FailureDomain | undefined, readonly string[]> {
  const hosts = hostsOf(index, apiComponents(index)).filter((host) => !without.includes(host));
  return new Map(
    Array.from(
      groupBy(hosts, (host) => networkZoneOf(index, host)),
      ([zone, own]) => [
        zone,
        own.flatMap((host) => subnetOf(index, nodeAddress(host) ?? '')?.cidr ?? []),
      ],
    ),
  );
}

/**
 * Whether the address of a VIP's host reliably indicates the subnet of its zone. It does not if,
 * for example, the host kept 10.1.0.6 when it was dragged to a zone whose other hosts are in
 * 10.2.0.0/24.
 */
function addressFitsZoneSubnet(index: TopologyIndex, endpoint: VirtualIp, host: Host): boolean {
  const address = hostOrNeighbourAddress(index, endpoint, host);
  if (address === undefined) return false;
  const holders = vipHostsOf(index, endpoint);
  const subnets = subnetsByZone(index, holders);
  const zone = networkZoneOf(index, host);
  const near = subnets.get(zone) ?? [];
  const far = holders
    .map((each) => networkZoneOf(index, each))
    .flatMap((each) => (each !== zone && subnets.get(each)) || []);
  return (
    near.length === 0 || near.some((cidr) => cidrContains(cidr, address) || far.includes(cidr))
  );
}

/** Returns the hosts of a VIP whose location has its own declared subnet, other than the VIP's. */
function offSubnetHostsByLocation(
  index: TopologyIndex,
  endpoint: VirtualIp,
  vip: string | undefined,
): Strays {
  const { hostSubnets } = index.topology.network;
  // Report no host if a subnet may span all locations. One without a location may, unless the user
  // has denied that (an empty `cidr`).
  const isAnswered = hostSubnets.some(({ cidr }) => cidr === '');
  const located = hostSubnets.filter(({ failureDomain }) => failureDomain !== undefined);
  if (shareLayer2(index, []) || (!isAnswered && located.length < hostSubnets.length)) return [];
  const placed = vipHostsByPriority(index, endpoint).flatMap((host) => {
    const [own] = domainChain(index, host.failureDomain).flatMap(({ id }) =>
      hostSubnets.filter(({ failureDomain }) => failureDomain === id),
    );
    return own === undefined ? [] : [{ host, own }];
  });
  const isInVipSubnet = ({ host }: { readonly host: Host }): boolean =>
    cidrContains(
      subnetOf(index, hostOrNeighbourAddress(index, endpoint, host) ?? '')?.cidr ?? '',
      vip ?? '',
    ) && addressFitsZoneSubnet(index, endpoint, host);
  const home =
    located.find(({ cidr }) => cidrContains(cidr, vip ?? '')) ??
    (placed.find(isInVipSubnet) ?? placed[0])?.own;
  return placed
    .filter(({ own }) => own.failureDomain !== home?.failureDomain)
    .map(({ host, own }) => ({ host, subnet: { cidr: own.cidr, declared: true } }));
}

/**
 * Returns the hosts of a VIP whose address is in another subnet of the same IP family. Undeclared
 * subnets are derived from the VIP's prefix length.
 */
function offSubnetHostsByAddress(index: TopologyIndex, endpoint: VirtualIp, vip: string): Strays {
  const prefix = endpoint.kind === 'vip' ? endpoint.prefixLength : undefined;
  const holders = vipHostsOf(index, endpoint).flatMap((host): Holder[] => {
    const address = holderAddressFor(index, endpoint, host, vip) ?? '';
    const [subnet, usual] = [subnetOf(index, address, prefix), subnetOf(index, address)];
    if (subnet === undefined || usual === undefined) return [];
    return [{ host, address, subnet, usual, zone: networkSiteOf(index, host)?.id }];
  });
  const inside = holders.filter(({ subnet }) => cidrContains(subnet.cidr, vip));
  const isJoined = shareLayer2(index, sitesOfVip(index, endpoint), vip) === true;
  const apart = isJoined ? [] : vipHostsInOtherZones(inside, vip);
  // For a host outside the VIP's widest possible subnet, the mismatch is certain and counts as
  // `declared`.
  const own = subnetOf(index, vip);
  const widest = own?.declared === true ? own.cidr : `${vip}/1`;
  const isStated = inside.some(({ subnet }) => subnet.declared);
  return holders.flatMap((holder) => {
    const { host, address, subnet, usual } = holder;
    // A guessed /24 can contain the VIP although the host is outside the VIP's declared /26.
    if (isStated && inside.includes(holder) && !subnet.declared)
      return [{ host, subnet: { cidr: '', declared: true } }];
    const declared = subnet.declared || !cidrContains(widest, address);
    if (!inside.includes(holder)) return [{ host, subnet: { ...subnet, declared } }];
    return apart.includes(holder) ? [{ host, subnet: usual }] : [];
  });
}

interface Holder {
  readonly host: Host;
  readonly address: string;
  /** The id of the host's zone or routed rack, or else of its region. */
  readonly zone: string | undefined;
  readonly subnet: Subnet;
  /** The host's subnet if the VIP's prefix length is ignored. */
  readonly usual: Subnet;
}

/**
 * Returns the hosts in other zones that seem to share the VIP's subnet only because of its wide
 * prefix. 10.20.1.100/16 does not prove that the segment reaches 10.20.2.5 in another zone, because
 * zones are usually routed.
 */
function vipHostsInOtherZones(holders: readonly Holder[], vip: string): readonly Holder[] {
  const home = holders.find(({ usual }) => cidrContains(usual.cidr, vip)) ?? holders[0];
  if (home?.zone === undefined) return [];
  const near = holders.filter(({ zone }) => zone === undefined || zone === home.zone);
  return holders.filter(
    ({ usual }) => !usual.declared && !near.some((each) => each.usual.cidr === usual.cidr),
  );
}

/** Whether two hosts are known to be on different segments. */
function areOnDifferentSegments(index: TopologyIndex, one: Host, other: Host): boolean {
  const places = [one, other].map(({ failureDomain = '' }) => ({ id: failureDomain }));
  return shareLayer2(index, places) === false;
}
