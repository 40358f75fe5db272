import { hostsOf } from '../design/graph/domains.ts';
import { nameOf } from '../design/graph/name-of.ts';
import { domainOfKind, votersOf, type TopologyIndex } from '../design/graph/topology-index.ts';
import { vipHostsOf } from '../design/graph/virtual-ips.ts';
import { zonesThatNeedLinks } from '../design/graph/zone-links.ts';
import { localizedTexts, message, type Message } from '../design/model/message.ts';
import { isLikelyInCloud } from '../design/model/network/environment.ts';
import type { EtcdCluster, FailureDomain } from '../design/model/topology.ts';
import { joinWithAnd } from '../design/model/wording/join-list.ts';
import { pictureName } from '../picture/drawn/names.ts';
import { longestAllowedRoundTrip } from '../verdict/diagnostics/support/etcd-timing.ts';
import { joinSentences, type Inline } from './blocks/inline.ts';
import { hostNetworksOf, type HostNetwork } from './host-networks.ts';
import { listHostNames } from './host-requirements.ts';
import { nameHosts } from './host-sets.ts';
import { describeSingleUplinks } from './network-section.ts';

const texts = localizedTexts({
  network: 'one layer-2 network',
  withDetails: { en: '{network} ({details})', as: 'requirement' },
  vlan: 'VLAN\u00A0{id}',
  size: 'size not confirmed',
  many: 'the {count} hosts listed with these addresses under “Machines”',
  stretched: 'Stretch {network} across {sites}, for {hosts}.',
  local: 'Provide {network} in {sites}, for {hosts}.',
  unplaced: 'Provide {network} for {hosts}.',
  moves: 'The API address fails over between {hosts} via ARP.',
  unconfirmed: 'Confirm with the architect that this network can span these sites.',
  separate:
    'Addresses from {subnets} are used in {sites}, but according to the design, these sites do not share a layer-2 network. Ask the architect for each site’s subnet.',
  vlans:
    'These hosts have different VLAN IDs in the design. Ask the architect which one is correct.',
  provider: 'The provider must allow the API address to fail over between {hosts} via ARP.',
  routes: 'Provide routing between these networks.',
  links:
    'Provide independent links between {sites}, so that if one site goes down, the others can still reach each other. No site may have its only uplink through one of the others.',
  roundTrip: 'Keep the round-trip time between {sites} below {most} ms.',
  stated: 'The design expects {times}.',
  time: '{time} ms between {from} and {to}',
});

const mostNames = 8;

const siteNames = (sites: readonly FailureDomain[]) => joinWithAnd(sites.map(pictureName));

/** The layer-2 networks of the hosts and VIPs. */
export function subnetRequirements(index: TopologyIndex): Inline[] {
  const networks = hostNetworksOf(index);
  // The subnets of a cloud are not layer-2 networks, and “Network” lists them.
  if (isLikelyInCloud(index.topology))
    return networks
      .filter(({ vips }) => vips.length > 0)
      .map((network) => message(texts.provider, { hosts: vipHostNames(index, network) }));
  return [
    ...networks.map((network) => layer2Requirement(index, network)),
    ...(networks.length > 1 ? [texts.routes] : []),
  ];
}

function vipHostNames(index: TopologyIndex, { vips }: HostNetwork): Inline {
  return listHostNames(index, [...new Set(vips.flatMap((vip) => vipHostsOf(index, vip)))]);
}

/** Asks for the network whether or not the user has said that the sites share one. */
function layer2Requirement(index: TopologyIndex, network: HostNetwork): Message {
  const { subnets, vlans, sites, vips, vipSites, isJoined } = network;
  const cidrs = subnets.map(({ cidr }) => cidr);
  const hosts = nameHosts(index, network.hosts);
  const details = [
    ...cidrs,
    ...(subnets.every(({ declared }) => declared) ? [] : [texts.size]),
    ...vlans.map((id) => message(texts.vlan, { id: String(id) })),
  ];
  const data = {
    network: details[0]
      ? message(texts.withDetails, { network: texts.network, details })
      : texts.network,
    subnets: joinWithAnd(cidrs),
    sites: siteNames(sites),
    hosts:
      hosts.length > mostNames && subnets.length > 0
        ? message(texts.many, { count: network.hosts.length })
        : joinWithAnd(hosts),
  };
  const across = isJoined === false ? texts.separate : texts.stretched;
  return joinSentences(
    message([texts.unplaced, texts.local][sites.length] ?? across, data),
    vips.length > 0 && message(texts.moves, { hosts: vipHostNames(index, network) }),
    // For a VIP between sites, the verdict has this as an open condition.
    sites.length > 1 && vipSites.length < 2 && isJoined === undefined && texts.unconfirmed,
    vlans.length > 1 && isJoined !== false && texts.vlans,
  );
}

export function linkRequirements(index: TopologyIndex): Message[] {
  const zones = zonesThatNeedLinks(index);
  return [
    ...(zones[0] ? [message(texts.links, { sites: siteNames(zones) })] : []),
    ...describeSingleUplinks(index),
  ];
}

export const roundTripRequirements = (index: TopologyIndex): Message[] =>
  index.topology.etcdClusters.flatMap((each) => roundTripLimits(index, each));

function roundTripLimits(index: TopologyIndex, cluster: EtcdCluster): Message[] {
  const voters = hostsOf(index, votersOf(index, cluster));
  const sites = new Set(
    voters.flatMap(
      (host) => domainOfKind(index, host, 'zone') ?? domainOfKind(index, host, 'region') ?? [],
    ),
  );
  if (sites.size < 2) return [];
  const times = index.topology.network.roundTripTimes.map(({ from, to, milliseconds: time }) =>
    message(texts.time, { time, from: nameOf(index, from), to: nameOf(index, to) }),
  );
  const most = longestAllowedRoundTrip(index, cluster);
  return [
    joinSentences(
      message(texts.roundTrip, { sites: siteNames([...sites]), most }),
      times.length > 0 && message(texts.stated, { times: joinWithAnd(times) }),
    ),
  ];
}
