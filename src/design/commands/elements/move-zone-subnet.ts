/** The subnets of a zone, and the edit that moves only this zone's hosts to another one. */
import { nameOf } from '../../graph/name-of.ts';
import { allHostsInDomain, type TopologyIndex } from '../../graph/topology-index.ts';
import { subnetOf, vipHostsOf, virtualIps, type Subnet } from '../../graph/virtual-ips.ts';
import { joinMessagesWith, localizedTexts, message, type Message } from '../../model/message.ts';
import {
  canonicalIp,
  cidrContains,
  cidrsOverlap,
  parseCidr,
  type Cidr,
} from '../../model/network/ip.ts';
import { confirmedAddressesOf, isPlaceholderSubnet } from '../../model/provenance/placeholders.ts';
import { isRunningCluster } from '../../model/provenance/running-cluster.ts';
import type { Host, Topology } from '../../model/topology.ts';
import { joinWithAnd } from '../../model/wording/join-list.ts';
import { refuseCommand } from '../definition.ts';
import { planTypedNetwork } from '../series/typed-network.ts';
import {
  moveOfSteps,
  parseNetwork,
  planNewAddresses,
  refuseClusterNetwork,
  refuseOtherFamily,
  type NetworkMove,
} from './move-network.ts';
import { describeSettingsLeftBehind } from './settings-left-behind.ts';

const texts = localizedTexts({
  empty: 'Enter a subnet, such as 10.0.1.0/24.',
  which: '{zone} uses {known}. Use “from” to specify which subnet to change.',
  overlap:
    '{to} overlaps {other}, which is also in use. Enter a subnet that does not overlap it, or enter {other} to share it.',
  vip: '{vip} cannot fail over to {hosts}, which {count|is|are} outside its subnet. Move all hosts that share the VIP to one subnet, or use a DNS name as the endpoint.',
  running:
    'This changes only the design. The hosts in the existing cluster still have their old addresses.',
  sentences: '{one} {next}',
});

type Subnets = Topology['network']['hostSubnets'];

export interface ZoneSubnetMove extends NetworkMove {
  /** What the user must know once the command has run. */
  readonly noteAfter: (after: TopologyIndex) => Message | undefined;
}

/** The stated or assumed subnets of the hosts in a zone, and those that are stated for the zone. */
export function subnetsOfZone(index: TopologyIndex, zone: string): readonly Subnet[] {
  const used = allHostsInDomain(index, zone).flatMap(({ addresses }) =>
    addresses.flatMap((each) => subnetOf(index, each) ?? []),
  );
  const stated = index.topology.network.hostSubnets.flatMap(({ cidr, failureDomain }) => {
    const text = failureDomain === zone ? parseCidr(cidr)?.text : undefined;
    return text === undefined ? [] : { cidr: text, declared: true };
  });
  return [...new Map([...used, ...stated].map((each) => [each.cidr, each])).values()];
}

/**
 * Plans the edit that states `newText` as a subnet of a zone, and moves the zone's hosts there. A VIP
 * follows its last holder out of the old subnet, and any other endpoint the last host.
 * @param oldText the subnet that they leave. By default, the zone's only one of that IP family.
 * @throws EditRefusal if the new subnet cannot take them
 */
export function planZoneSubnet(
  index: TopologyIndex,
  zone: string,
  newText: string,
  oldText?: string,
): ZoneSubnetMove {
  if (newText.trim() === '') refuseCommand(texts.empty);
  const to = parseNetwork(newText);
  const from = subnetToLeave(index, zone, to, oldText);
  refuseOtherFamily(from ?? to, to);
  refuseClusterNetwork(index, to);
  const own = new Set(allHostsInDomain(index, zone));
  const others = index.topology.hosts.filter((host) => !own.has(host));
  const isInOld = ({ addresses }: Host): boolean =>
    from !== undefined && addresses.some((each) => subnetOf(index, each)?.cidr === from.text);
  const staying = new Set(others.filter(isInOld));
  const kept = index.topology.network.hostSubnets.filter(
    ({ cidr }) => staying.size > 0 || from === undefined || !isSame(cidr, from),
  );
  refuseOverlap(index, kept, to, (host, cidr) => !own.has(host) || cidr !== from?.text);
  if (from === undefined) {
    const group = { ids: [...own].map(({ id }) => id), location: zone };
    return { ...planTypedNetwork(index, group, to.text), noteAfter: () => undefined };
  }
  const holdersOf = new Map(virtualIps(index).map((vip) => [vip.id, vipHostsOf(index, vip)]));
  const moves = (id: string): boolean => {
    const host = index.hosts.get(id);
    if (host !== undefined) return own.has(host);
    const holders = holdersOf.get(id) ?? [];
    if (holders.length === 0) return staying.size === 0;
    return holders.some((each) => own.has(each)) && !holders.some((each) => staying.has(each));
  };
  const hostSubnets = subnetsAfterMove(index, zone, { from, to, kept, others });
  // Without a change of subnet, no host is renumbered, even if its address is reserved.
  const step = planNewAddresses(
    index,
    from,
    to,
    hostSubnets,
    (id) => !isSame(from.text, to) && moves(id),
  );
  const move = moveOfSteps([step]);
  return { ...move, noteAfter: (after) => describeMove(index, after, move, from, to) };
}

const isSame = (cidr: string, { text }: Cidr): boolean => parseCidr(cidr)?.text === text;

function subnetToLeave(
  index: TopologyIndex,
  zone: string,
  to: Cidr,
  oldText: string | undefined,
): Cidr | undefined {
  const known = subnetsOfZone(index, zone).map(({ cidr }) => parseNetwork(cidr));
  const old = oldText === undefined ? undefined : parseNetwork(oldText);
  const [found, another] = known.filter(({ text, family }) =>
    old === undefined ? family === to.family : text === old.text,
  );
  if (another !== undefined || (old !== undefined && found === undefined && known.length > 0))
    refuseCommand(texts.which, { zone: nameOf(index, zone), known: known.map(({ text }) => text) });
  return found ?? known[0];
}

/**
 * Refuses a subnet that is partly another one. Placeholders are no obstacle, and neither is the
 * part of an assumed subnet that has no host.
 * @param stays whether a host keeps its address in the subnet `cidr`
 */
function refuseOverlap(
  index: TopologyIndex,
  kept: Subnets,
  to: Cidr,
  stays: (host: Host, cidr: string) => boolean,
): void {
  if (kept.some((each) => isSame(each.cidr, to) && !isPlaceholderSubnet(each))) return;
  const stated = kept.flatMap((each) => (isPlaceholderSubnet(each) ? [] : each.cidr));
  const assumed = index.topology.hosts.flatMap((host) =>
    confirmedAddressesOf(host).flatMap((address) => {
      const cidr = cidrContains(to.text, address) ? subnetOf(index, address)?.cidr : undefined;
      return cidr !== undefined && stays(host, cidr) ? cidr : [];
    }),
  );
  const other = [...stated, ...assumed].find(
    (cidr) => cidrsOverlap(cidr, to.text) && !isSame(cidr, to),
  );
  if (other !== undefined) refuseCommand(texts.overlap, { to: to.text, other });
}

/** The new subnet belongs to the zone, unless other zones use it too. A placeholder in its way goes. */
function subnetsAfterMove(
  index: TopologyIndex,
  zone: string,
  { from, to, kept, others }: { from: Cidr; to: Cidr; kept: Subnets; others: readonly Host[] },
): Subnets {
  const all = index.topology.network.hostSubnets;
  const joined = kept.find(({ cidr }) => isSame(cidr, to));
  const replaced = joined ?? all.find((each) => !kept.includes(each));
  // Another zone's placeholder says nothing about the subnet that the user has typed.
  const isForeignGuess = joined && isPlaceholderSubnet(joined) && !isSame(from.text, to);
  const { stretched = false, failureDomain = zone } = (!isForeignGuess && replaced) || {};
  const isShared = others.some((host) =>
    (isForeignGuess ? confirmedAddressesOf(host) : host.addresses).some((each) =>
      cidrContains(to.text, each),
    ),
  );
  const owner =
    isSame(from.text, to) && replaced
      ? replaced.failureDomain
      : !isShared && !stretched && failureDomain;
  const typed = { cidr: to.text, ...(owner && { failureDomain: owner }), stretched };
  const rest = all.flatMap((each): Subnets => {
    if (each === replaced) return [typed];
    if (!kept.includes(each)) return [];
    if (isPlaceholderSubnet(each) && cidrsOverlap(each.cidr, to.text)) return [];
    const { failureDomain: place, ...unbound } = each;
    return [place === zone && isSame(each.cidr, from) ? unbound : each];
  });
  return replaced === undefined ? [...rest, typed] : rest;
}

function describeMove(
  before: TopologyIndex,
  after: TopologyIndex,
  { addresses }: NetworkMove,
  from: Cidr,
  to: Cidr,
): Message | undefined {
  if (addresses.size === 0) return undefined;
  const vips = virtualIps(after).flatMap((vip) => {
    const cidr = subnetOf(after, vip.address)?.cidr;
    const holders = vipHostsOf(after, vip);
    if (cidr === undefined || ![from.text, to.text].includes(cidr)) return [];
    const hosts = holders.flatMap(({ name, addresses: own }) =>
      own.length === 0 || own.some((each) => cidrContains(cidr, each)) ? [] : name,
    );
    const data = { vip: vip.name, hosts: joinWithAnd(hosts), count: hosts.length };
    const isAffected = hosts.length > 0 && holders.some(({ id }) => addresses.has(id));
    return isAffected ? message(texts.vip, data) : [];
  });
  const old = new Set(
    [...addresses.keys()].flatMap((id) =>
      confirmedAddressesOf(before.hosts.get(id) ?? before.endpoints.get(id)).map(canonicalIp),
    ),
  );
  const isGone = !after.topology.hosts.some((host) =>
    host.addresses.some((each) => cidrContains(from.text, each)),
  );
  const hasMoved = (address: string): boolean => isGone || old.has(canonicalIp(address));
  const notes = [
    ...vips,
    describeSettingsLeftBehind(after.topology, from.text, to.text, hasMoved),
    isRunningCluster(after.topology) ? message(texts.running) : undefined,
  ].filter((each) => each !== undefined);
  return notes[0] && joinMessagesWith(texts.sentences, notes);
}
