/** The networks that the hosts need. “Requirements”, “Network” and the slide all read them here. */
import { shareLayer2 } from '../design/graph/segments.ts';
import { indexWithoutAssumptions } from '../design/graph/stated.ts';
import type { TopologyIndex } from '../design/graph/topology-index.ts';
import { vipHostsOutsideSubnet } from '../design/graph/vip-subnets.ts';
import {
  hostsInSubnetOf,
  isVipOnOneNetwork,
  networkSiteOf,
  sitesOfVip,
  subnetOf,
  vipHostsOf,
  virtualIps,
  type Subnet,
  type VirtualIp,
} from '../design/graph/virtual-ips.ts';
import { message, type Message } from '../design/model/message.ts';
import { supportsFloatingVip } from '../design/model/network/environment.ts';
import type { FailureDomain, Host } from '../design/model/topology.ts';
import { groupBy } from '../design/model/utils/group-by.ts';
import { memoizeWeak } from '../design/model/utils/memoize.ts';
import { joinWithAnd } from '../design/model/wording/join-list.ts';
import { pictureName } from '../picture/drawn/names.ts';

/** Hosts that share a subnet or can hold the same VIP, and so need one layer-2 network. */
export interface HostNetwork {
  readonly hosts: readonly Host[];
  /** Those of the user's addresses. Empty while the hosts have only placeholders. */
  readonly subnets: readonly Subnet[];
  readonly vlans: readonly number[];
  readonly sites: readonly FailureDomain[];
  /** The VIPs that move in this network, and the sites between which they move. */
  readonly vips: readonly VirtualIp[];
  readonly vipSites: readonly FailureDomain[];
  /** Whether the design says that `sites` share a layer-2 network. Undefined if it does not say. */
  readonly isJoined: boolean | undefined;
}

const unique = <Item>(items: readonly Item[]): Item[] => [...new Set(items)];

export const hostNetworksOf = memoizeWeak((design: TopologyIndex): readonly HostNetwork[] => {
  const index = indexWithoutAssumptions(design);
  const subnetsOf = ({ addresses }: Host): Subnet[] =>
    addresses.flatMap((address) => subnetOf(index, address) ?? []);
  const uses = index.topology.hosts.flatMap((host) =>
    subnetsOf(host).map(({ cidr }) => ({ cidr, host })),
  );
  const vips = virtualIps(index).filter((vip) => canMove(index, vip));
  const groups = mergeOverlapping([
    ...Array.from(groupBy(uses, ({ cidr }) => cidr).values(), (all) => all.map(({ host }) => host)),
    // The holders can still lack addresses, but they will be in the subnet of their VIP.
    ...vips.map((vip) => [...vipHostsOf(index, vip), ...hostsInSubnetOf(index, vip)]),
  ]);
  return groups.map((group) => {
    const hosts = index.topology.hosts.filter((host) => group.has(host));
    const own = vips.filter((vip) => vipHostsOf(index, vip).some((host) => group.has(host)));
    const subnets = [
      ...hosts.flatMap(subnetsOf),
      ...own.flatMap(({ address }) => subnetOf(index, address) ?? []),
    ];
    const drawn = hosts.flatMap(({ id }) => design.hosts.get(id) ?? []);
    const sites = unique(hosts.flatMap((host) => networkSiteOf(index, host) ?? []));
    return {
      hosts: drawn,
      subnets: Array.from(groupBy(subnets, ({ cidr }) => cidr).values(), ([first]) => first),
      vlans: unique(hosts.flatMap(({ vlan }) => vlan ?? [])),
      sites,
      vips: virtualIps(design).filter(({ id }) => own.some((vip) => vip.id === id)),
      vipSites: unique(own.flatMap((vip) => sitesOfVip(index, vip))),
      isJoined: shareLayer2(index, sites, drawn[0]?.addresses[0]),
    };
  });
});

/** Whether a VIP has hosts to move between, and the design does not say that it cannot. */
function canMove(index: TopologyIndex, vip: VirtualIp): boolean {
  return (
    vipHostsOf(index, vip).length > 1 &&
    supportsFloatingVip(index.topology.cluster) !== false &&
    vipHostsOutsideSubnet(index, vip).every(({ subnet }) => !subnet.declared)
  );
}

/** Joins the groups that have a host in common. */
function mergeOverlapping(groups: readonly (readonly Host[])[]): ReadonlySet<Host>[] {
  const groupOf = new Map<Host, ReadonlySet<Host>>();
  for (const group of groups) {
    const known = unique(group.flatMap((host) => groupOf.get(host) ?? []));
    const merged = new Set([...known.flatMap((each) => [...each]), ...group]);
    for (const host of merged) groupOf.set(host, merged);
  }
  return unique([...groupOf.values()]);
}

const assumed = { en: 'Assumes that a VIP can fail over between {zones} via ARP.' };

/** A note for each network in which a VIP is only assumed to move between sites. */
export function assumedNetworkNotes(index: TopologyIndex): readonly Message[] {
  return hostNetworksOf(index).flatMap(({ vips, vipSites }) =>
    vipSites.length < 2 ||
    vips.every((vip) => isVipOnOneNetwork(indexWithoutAssumptions(index), vip))
      ? []
      : message(assumed, { zones: joinWithAnd(vipSites.map(pictureName)) }),
  );
}
