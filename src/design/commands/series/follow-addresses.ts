import { indexTopology, type TopologyIndex } from '../../graph/topology-index.ts';
import { networkSiteOf, subnetOf, vipHostsOf, virtualIps } from '../../graph/virtual-ips.ts';
import { mainComponentKind } from '../../layout/layers.ts';
import { confirmedAddressesOf } from '../../model/provenance/placeholders.ts';
import { withoutPlaceholderAddresses } from '../../model/provenance/placeholder-network.ts';
import {
  canonicalIp,
  cidrContains,
  ipFamily,
  parseCidr,
  type Cidr,
  type IpFamily,
} from '../../model/network/ip.ts';
import { hasZonalSubnets } from '../../model/network/environment.ts';
import type { Endpoint, Host, Topology } from '../../model/topology.ts';
import { groupBy } from '../../model/utils/group-by.ts';
import { isDualStack } from '../elements/fill-addresses.ts';
import { takenAddresses } from '../parts/free-addresses.ts';
import { hostsByLayer, layerRank } from './row-order.ts';
import { assignAddresses } from './assign-addresses.ts';
import {
  hasNetworkAcrossSites,
  networkReaches,
  peerReaching,
  subnetsStatedFor,
} from './next-address.ts';

/** A VIP or a host. */
export interface AddressRow {
  readonly id: string;
  /** The host itself, or the first holder of the VIP. */
  readonly host: Host | undefined;
  readonly addresses: readonly string[];
  /** The addresses that are not placeholders. */
  readonly real: readonly string[];
}

export type SuggestedAddresses = Map<string, readonly string[]>;

/** The VIPs and hosts, in the order of the table. */
export function addressRows(index: TopologyIndex): AddressRow[] {
  const rowOf = (
    owner: Host | Endpoint,
    host: Host | undefined,
    all: readonly string[],
  ): AddressRow => {
    const addresses = all.filter((each) => each.trim() !== '');
    return { id: owner.id, host, addresses, real: confirmedAddressesOf(owner) };
  };
  return [
    ...virtualIps(index).map((vip) => rowOf(vip, vipHostsOf(index, vip)[0], [vip.address])),
    ...hostsByLayer(index).map((host) => rowOf(host, host, host.addresses)),
  ];
}

const inFamily = (addresses: readonly string[], family: IpFamily): string | undefined =>
  addresses.find((each) => ipFamily(each) === family);

/** Whether the cell of `row` is blue or empty, and has no real address of `family`. */
const lacksFamily = ({ addresses, real }: AddressRow, family: IpFamily): boolean =>
  real.length === 0 || (real.length < addresses.length && inFamily(real, family) === undefined);

/**
 * Returns all addresses of each row that changes.
 * @param networkOf the network for a row's address of a family. With null, its placeholder is withdrawn.
 * @param whenFull called for a network with too few free addresses, whose rows then get none
 */
export function suggestAddresses(
  index: TopologyIndex,
  rows: readonly AddressRow[],
  families: readonly IpFamily[],
  networkOf: (row: AddressRow, family: IpFamily) => string | null | undefined,
  whenFull?: (network: Cidr, count: number) => void,
): SuggestedAddresses {
  const changed: SuggestedAddresses = new Map();
  const realFamilies = new Set(rows.flatMap(({ real }) => real.map(ipFamily)));
  // A placeholder of the other family goes, unless the cluster uses both.
  const isUnused = (family: IpFamily | undefined): boolean =>
    family !== undefined &&
    !families.includes(family) &&
    !realFamilies.has(family) &&
    !isDualStack(index.topology);
  const put = (row: AddressRow, family: IpFamily, address: string | undefined): void => {
    const old = changed.get(row.id) ?? row.addresses;
    const replaced = inFamily(old, family);
    const now = (
      replaced === undefined
        ? [...old, address]
        : old.map((each) => (each === replaced ? address : each))
    )
      .filter((each) => each !== undefined)
      .filter((each) => row.real.includes(each) || !isUnused(ipFamily(each)));
    changed.set(row.id, now);
  };
  // A VIP has one address only.
  const familyOfVip = ({ addresses: [address = ''] }: AddressRow): IpFamily | undefined =>
    ipFamily(address) === undefined || isUnused(ipFamily(address))
      ? families[0]
      : ipFamily(address);
  for (const family of families) {
    const networks = new Map(
      rows
        .filter(
          (row) =>
            lacksFamily(row, family) && (index.hosts.has(row.id) || familyOfVip(row) === family),
        )
        .map((row) => [row, networkOf(row, family)]),
    );
    const moving = [...networks.keys()].filter((row) => networks.get(row) !== undefined);
    const taken = takenAddresses(index.topology);
    for (const row of moving)
      taken.delete(canonicalIp(inFamily(row.addresses, family) ?? '') ?? '');
    for (const address of rows.flatMap(({ real }) => real)) taken.add(canonicalIp(address) ?? '');
    for (const [cidr, group] of groupBy(moving, (row) => networks.get(row) ?? '')) {
      const network = parseCidr(cidr);
      const real = new Map(
        rows.flatMap(({ id, real: own }) => {
          const address = own.find((each) => cidrContains(cidr, each));
          return address === undefined ? [] : [[id, canonicalIp(address) ?? address] as const];
        }),
      );
      const ids = rows.flatMap((row) =>
        real.has(row.id) || networks.get(row) === cidr ? row.id : [],
      );
      const found = network && assignAddresses(index, ids, network, taken, { real });
      if (network !== undefined && found === undefined) whenFull?.(network, group.length);
      for (const row of group) put(row, family, found?.get(row.id));
      for (const address of found?.values() ?? []) taken.add(address);
    }
  }
  for (const { id, addresses } of rows)
    if (changed.get(id)?.join() === addresses.join()) changed.delete(id);
  return changed;
}

/**
 * After the user has typed the addresses of the row `typed`, gives each blue or empty row one in the
 * network of the most similar real row. Without `typed`, that is done for all families in use.
 * @param before the design before that edit
 */
export function followingAddresses(
  index: TopologyIndex,
  before: Topology,
  typed?: string,
): SuggestedAddresses {
  const rows = addressRows(index);
  const facts = indexTopology(withoutPlaceholderAddresses(index.topology));
  const networkAt = (addresses: readonly string[] | undefined, family: IpFamily) =>
    subnetOf(facts, inFamily(addresses ?? [], family) ?? '');
  const realNetworks = new Set(
    rows.flatMap(({ real }) => real.map((each) => subnetOf(facts, each)?.cidr)),
  );
  // Placeholders that span the sites go on doing so, until a second site has a real address.
  const realSites = new Set(
    rows.flatMap(({ host, real }) => (host && real.length > 0 ? [networkSiteOf(facts, host)] : [])),
  );
  const guesses =
    realSites.size === 1 &&
    !hasZonalSubnets(before.cluster) &&
    hasNetworkAcrossSites(indexTopology(before));
  const peers = new Map<string, Host | undefined>();
  const peerOf = ({ id, failureDomain }: Host, family: IpFamily): Host | undefined => {
    const kind = mainComponentKind(index.componentsOnHost.get(id) ?? []);
    const key = `${kind} ${family} ${failureDomain}`;
    if (!peers.has(key))
      peers.set(
        key,
        peerReaching(facts, kind === 'empty' ? undefined : kind, failureDomain, {
          family,
          guesses,
        }),
      );
    return peers.get(key);
  };
  const vips = virtualIps(facts).map((vip) => ({
    address: vip.address,
    holders: new Set(vipHostsOf(facts, vip).map(({ id }) => id)),
  }));
  // A further address of a role in its network says nothing new about the other roles.
  const [address = ''] = rows.find(({ id }) => id === typed)?.real ?? [];
  const network = subnetOf(facts, address)?.cidr ?? '';
  const hasTypedRole = ({ id }: AddressRow): boolean =>
    index.hosts.has(id) &&
    index.hosts.has(typed ?? '') &&
    layerRank(index, id) === layerRank(index, typed ?? '');
  const isInNetwork = (each: string): boolean => each !== address && cidrContains(network, each);
  const isFurther = rows.some((row) => hasTypedRole(row) && row.real.some(isInNetwork));
  const networkOf = (row: AddressRow, family: IpFamily): string | null | undefined => {
    const { host } = row;
    if (host === undefined) return undefined;
    if (isFurther && !hasTypedRole(row) && isInNetwork(inFamily(row.addresses, family) ?? ''))
      return undefined;
    const place = host.failureDomain;
    // Only the holder of a VIP can have a real address here.
    const own = networkAt(facts.hosts.get(host.id)?.addresses, family);
    if (own !== undefined) return own.cidr;
    const peer = peerOf(host, family);
    const ofPeer = networkAt(peer?.addresses, family)?.cidr;
    if (peer !== undefined && layerRank(index, peer.id) === layerRank(index, host.id))
      return ofPeer;
    const [ofOwnVip, ofAnyVip] = [vips.filter(({ holders }) => holders.has(host.id)), vips].map(
      (some) =>
        some
          .flatMap(({ address }) => networkAt([address], family)?.cidr ?? [])
          .find((cidr) => networkReaches(facts, cidr, place, guesses)),
    );
    // A placeholder in a network that the user has entered stays there, unless its site has another.
    const present = networkAt(row.addresses, family);
    const site = networkSiteOf(facts, host);
    const isPeerNear =
      site !== undefined && peer !== undefined && networkSiteOf(facts, peer) === site;
    const isElsewhere = facts.topology.network.hostSubnets.some(
      ({ cidr, failureDomain }) =>
        cidr === present?.cidr &&
        failureDomain !== undefined &&
        !networkReaches(facts, cidr, place),
    );
    const entered =
      present?.declared === true && !isPeerNear && !isElsewhere ? present.cidr : undefined;
    const stated = subnetsStatedFor(facts, place).find(
      (cidr) => parseCidr(cidr)?.family === family,
    );
    // A placeholder in a real network that does not work here would pass for a suggestion.
    const withdrawn = present !== undefined && realNetworks.has(present.cidr) ? null : undefined;
    return ofOwnVip ?? entered ?? ofPeer ?? stated ?? ofAnyVip ?? withdrawn;
  };
  const families = rows.flatMap(({ id, real }) =>
    id === (typed ?? id) ? real.flatMap((each) => ipFamily(each) ?? []) : [],
  );
  return suggestAddresses(index, rows, [...new Set(families)], networkOf);
}
