import { mainLocationKind, domainsOfKind } from '../graph/domains.ts';
import { hasZonalSubnets } from '../model/environment.ts';
import { hasAddress, hasHolders } from '../model/schema/endpoint-traits.ts';
import { hostsByLayer, layerRank } from './table/row-order.ts';
import { holdersOf, subnetOf } from '../graph/virtual-ips.ts';
import { domainChain, nodeAddress, type TopologyIndex } from '../graph/topology-index.ts';
import { addressAfter, rangeContains } from '../model/address-range.ts';
import { isExample } from '../model/examples.ts';
import { groupBy } from '../model/group-by.ts';
import {
  canonicalIp,
  cidrContains,
  cidrsOverlap,
  ipFamily,
  isNetworkOrBroadcast,
  nthAddress,
  parseCidr,
  type Cidr,
} from '../model/ip.ts';
import { localizedTexts, message, type Message } from '../model/message.ts';
import type { Host, Topology } from '../model/topology.ts';
import { openValues } from '../site/open-values.ts';
import type { Command } from './command.ts';
import { firstProposed, mostTried, takenAddresses } from './parts/free-addresses.ts';

const texts = localizedTexts({
  label: 'Fill {count} {count|address|addresses}',
  noNetwork: 'This is not a network. Write it as 10.0.1.0/24 or fd00:1::/64.',
  outside: '{from} is not an address of {cidr}.',
  full: '{cidr} has too few free addresses from {from} on. {count} {count|is|are} needed.',
});

/** The hosts and endpoints with an open address that get it from one network. */
export interface AddressGroup {
  /** Undefined for all of them, or for those without a location. */
  readonly location: string | undefined;
  readonly ids: readonly string[];
  /** The network that the stated addresses suggest. Empty if there is none. */
  readonly known: string;
}

/** What somebody typed for a group. `network` can have one network of each family. */
export interface NetworkChoice {
  readonly group: AddressGroup;
  readonly network: string;
  /** Empty for the usual start. */
  readonly from: string;
}

export interface FilledGroup {
  readonly from: string;
  readonly problem?: { readonly field: 'network' | 'from'; readonly reason: Message };
}

export interface AddressFill {
  /** For each choice, where it starts or why it cannot be used. */
  readonly groups: readonly FilledGroup[];
  /** The new addresses of each host and endpoint. */
  readonly addresses: ReadonlyMap<string, readonly string[]>;
  readonly command: Command;
}

/** The nearest location with its own subnet, otherwise the main location or the region. */
function locationOf(index: TopologyIndex, host: Host | undefined): string | undefined {
  const chain = domainChain(index, host?.failureDomain);
  const { hostSubnets } = index.topology.network;
  const main = mainLocationKind(index);
  const found =
    chain.find(({ id }) => hostSubnets.some(({ failureDomain }) => failureDomain === id)) ??
    chain.find(({ kind }) => kind === main || kind === 'region');
  return found?.id;
}

function statedNetwork(index: TopologyIndex, address: string | undefined): string[] {
  if (address === undefined || isExample(index.topology, address)) return [];
  const cidr = subnetOf(index, address)?.cidr;
  return cidr === undefined ? [] : [cidr];
}

/** Whether the design shows that its locations share no subnet. */
export function hasSeparateSubnets(index: TopologyIndex): boolean {
  const { hosts, network, cluster } = index.topology;
  if (hasZonalSubnets(cluster) && domainsOfKind(index, 'zone').length > 1) return true;
  if (network.hostSubnets.some(({ stretched }) => stretched)) return false;
  if (network.hostSubnets.some(({ failureDomain }) => failureDomain !== undefined)) return true;
  const byNetwork = groupBy(
    hosts.filter((host) => statedNetwork(index, nodeAddress(host)).length > 0),
    (host) => statedNetwork(index, nodeAddress(host))[0],
  );
  const places = [...byNetwork.values()].map((each) => each.map((host) => locationOf(index, host)));
  return new Set(places.flat()).size > 1 && places.every((each) => new Set(each).size === 1);
}

/** All open addresses that a network can give, as one group or as one for each location. */
export function addressGroups(index: TopologyIndex, byLocation: boolean): readonly AddressGroup[] {
  const { topology } = index;
  const open = new Set(
    openValues(index).flatMap(({ what, element, example }) =>
      what === 'address' && (example === undefined || ipFamily(example) !== undefined)
        ? [element]
        : [],
    ),
  );
  const placed = [
    ...topology.endpoints.flatMap((endpoint) => {
      if (hasHolders(endpoint))
        return { id: endpoint.id, host: holdersOf(index, endpoint)[0], address: endpoint.address };
      // A provider chooses the address of its load balancer.
      return endpoint.kind === 'external-lb'
        ? { id: endpoint.id, host: undefined, address: undefined }
        : [];
    }),
    ...hostsByLayer(index).map((host) => ({ id: host.id, host, address: nodeAddress(host) })),
  ];
  const groups = groupBy(placed, ({ host }) => (byLocation && locationOf(index, host)) || '');
  return [...groups].flatMap(([key, members]) => {
    const location = key === '' ? undefined : key;
    const ids = members.map(({ id }) => id).filter((id) => open.has(id));
    const [known = ''] = [
      ...topology.network.hostSubnets.flatMap(({ cidr, failureDomain }) =>
        failureDomain === location && !isExample(topology, cidr)
          ? (parseCidr(cidr)?.text ?? [])
          : [],
      ),
      ...members.flatMap(({ address }) => statedNetwork(index, address)),
    ];
    return ids.length === 0 ? [] : [{ location, ids, known }];
  });
}

/**
 * Gives free addresses to the gaps and examples of each group that has a network. Stated addresses
 * stay. Addresses that the design uses elsewhere, and DHCP ranges, are skipped.
 */
export function fillAddresses(
  index: TopologyIndex,
  choices: readonly NetworkChoice[],
): AddressFill {
  const { topology } = index;
  const taken = takenAddresses(topology);
  const addresses = new Map<string, readonly string[]>();
  const chosen: { networks: readonly Cidr[]; location: string | undefined }[] = [];
  const groups = choices.map(({ group, network, from }): FilledGroup => {
    const written = network
      .normalize('NFKC')
      .split(/[\s,;]+/)
      .filter((each) => each !== '');
    const networks = written.flatMap((each) => parseCidr(each) ?? []);
    const [first] = networks;
    if (written.length === 0) return { from: '' };
    if (first === undefined || new Set(networks.map(({ family }) => family)).size < written.length)
      return { from: '', problem: { field: 'network', reason: message(texts.noNetwork) } };
    const start = canonicalIp(from.trim());
    if (from.trim() !== '' && !cidrContains(first.text, start ?? ''))
      return {
        from,
        problem: { field: 'from', reason: message(texts.outside, { from, cidr: first.text }) },
      };

    const given = new Map<string, string[]>();
    for (const each of networks) {
      const ids = group.ids.filter((id) => takes(index, id, each, networks));
      // The examples that are replaced are free again.
      const others = new Set(taken);
      for (const id of ids) others.delete(canonicalIp(ownOf(index, id, each) ?? '') ?? '');
      const own = each === first ? start : undefined;
      const found = allot(index, ids, each, others, own);
      if (found === undefined) {
        const data = {
          cidr: each.text,
          from: own ?? nthAddress(each.text, 0) ?? '',
          count: ids.length,
        };
        return { from, problem: { field: 'network', reason: message(texts.full, data) } };
      }
      for (const [id, address] of found) given.set(id, [...(given.get(id) ?? []), address]);
    }
    for (const [id, list] of given) {
      addresses.set(id, list);
      for (const address of list) taken.add(address);
    }
    chosen.push({ networks, location: group.location });
    return { from: start ?? [...given.values()][0]?.[0] ?? '' };
  });
  const commands = [...addresses].flatMap(([id, list]) => commandsFor(index, id, list));
  // The subnets go first: an example subnet becomes a real one with the first address in it.
  const all =
    commands.length === 0 ? [] : [subnetsCommand(topology, chosen, addresses), ...commands];
  const label = message(texts.label, { count: addresses.size });
  return { groups, addresses, command: { type: 'batch', label, commands: all } };
}

function addressesOf({ hosts, endpoints }: TopologyIndex, id: string): readonly string[] {
  const endpoint = endpoints.get(id);
  const all = hosts.get(id)?.addresses ?? [hasAddress(endpoint) ? endpoint.address : ''];
  return all.filter((each) => each.trim() !== '');
}

function ownOf(index: TopologyIndex, id: string, { family }: Cidr): string | undefined {
  return addressesOf(index, id).find((each) => ipFamily(each) === family);
}

function isDualStack({ cluster }: Topology): boolean {
  return new Set(cluster.serviceSubnets.map((each) => parseCidr(each)?.family)).size > 1;
}

/** A host takes one address of each family, but an endpoint has only one. */
function takes(index: TopologyIndex, id: string, network: Cidr, all: readonly Cidr[]): boolean {
  const own = ownOf(index, id, network);
  if (own !== undefined) return isExample(index.topology, own);
  if (index.hosts.has(id)) return true;
  const keepsFamily = isDualStack(index.topology) || all.some((each) => ownOf(index, id, each));
  return network === all[0] && (addressesOf(index, id).length === 0 || !keepsFamily);
}

/**
 * Without a start, it leaves the first addresses to routers, and begins each layer at the next ten,
 * so that the layer can grow. A network that is too small for that is filled without gaps.
 */
function allot(
  index: TopologyIndex,
  ids: readonly string[],
  { text, family }: Cidr,
  taken: ReadonlySet<string>,
  from: string | undefined,
): ReadonlyMap<string, string> | undefined {
  const { dhcpRanges } = index.topology.network;
  const attempt = (start: string | undefined, inTens: boolean): Map<string, string> | undefined => {
    const found = new Map<string, string>();
    let [at, steps, layer] = [start, 0, 0];
    for (const id of ids) {
      const rank = layerRank(index, id);
      let skips = inTens && rank > layer && found.size > 0;
      layer = rank;
      for (; ; at = addressAfter(at), steps += 1) {
        if (at === undefined || steps > mostTried || !cidrContains(text, at)) return undefined;
        const address = at;
        if (skips && address.endsWith('1')) skips = false;
        const isUsed =
          taken.has(address) ||
          isNetworkOrBroadcast(text, address) ||
          dhcpRanges.some((range) => rangeContains(range, address));
        if (!skips && !isUsed) break;
      }
      found.set(id, at);
      [at, steps] = [addressAfter(at), steps + 1];
    }
    return found;
  };
  if (from !== undefined) return attempt(from, false);
  const usual = nthAddress(text, firstProposed);
  return (
    attempt(usual, family === 'IPv4') ??
    attempt(usual, false) ??
    attempt(nthAddress(text, 2), false)
  );
}

function commandsFor(index: TopologyIndex, id: string, given: readonly string[]): Command[] {
  const { topology } = index;
  if (!index.hosts.has(id)) {
    // The prefix length then follows from the subnet.
    const length = index.endpoints.get(id)?.kind === 'vip' && { prefixLength: undefined };
    return [
      {
        type: 'update-element',
        collection: 'endpoints',
        id,
        patch: { address: given[0], ...length },
      },
    ];
  }
  const before = addressesOf(index, id);
  const isOpen = (address: string): boolean => isExample(topology, address);
  const replaced = before.map(
    (each) => (isOpen(each) && given.find((other) => ipFamily(other) === ipFamily(each))) || each,
  );
  const all = [...new Set([...replaced, ...given])];
  const stated = all.filter((each) => given.includes(each) || !isOpen(each));
  const update = { type: 'update-element', collection: 'hosts', id } as const;
  return [
    { ...update, patch: { addresses: stated } },
    // A dual-stack cluster needs the other family too, so its example stays one.
    ...(stated.length < all.length && isDualStack(topology)
      ? [{ ...update, patch: { addresses: all }, example: true } as const]
      : []),
  ];
}

/** The typed networks take the place of the example subnets that lose their hosts. */
function subnetsCommand(
  topology: Topology,
  chosen: readonly { networks: readonly Cidr[]; location: string | undefined }[],
  filled: ReadonlyMap<string, unknown>,
): Command {
  const before = topology.network.hostSubnets;
  const typed = chosen.flatMap(({ networks }) => networks);
  const isReplaced = ({ cidr }: { cidr: string }): boolean =>
    cidr === '' ||
    (isExample(topology, cidr) &&
      typed.some(({ family }) => family === parseCidr(cidr)?.family) &&
      topology.hosts.every(
        ({ id, addresses }) =>
          filled.has(id) || !addresses.some((each) => cidrContains(cidr, each)),
      ));
  const hostSubnets = before.filter((each) => !isReplaced(each));
  const wasStretched = before.some((each) => each.stretched && isReplaced(each));
  for (const { networks, location } of chosen) {
    for (const { text: cidr } of networks) {
      if (hostSubnets.some((each) => cidrsOverlap(each.cidr, cidr))) continue;
      const isOwn =
        location !== undefined && typed.filter(({ text }) => text === cidr).length === 1;
      hostSubnets.push(
        isOwn
          ? { cidr, failureDomain: location, stretched: false }
          : { cidr, stretched: wasStretched },
      );
    }
  }
  return { type: 'update-settings', part: 'network', patch: { hostSubnets } };
}
