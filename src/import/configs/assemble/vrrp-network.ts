import { cidrContains } from '../../../design/model/network/ip.ts';
import type { ConfigNote, Fact, HostReference, VirtualAddressFact } from '../facts.ts';
import { leftOutNote } from '../text/notes.ts';
import { Evidence, vrrpAddressesOf } from './evidence.ts';

/**
 * Replaces the addresses of a separate network for VRRP by the names of their hosts. Such an
 * address occurs in no other file, so it would become a further host outside the VIP's subnet.
 */
export function withoutVrrpNetwork(given: readonly Fact[]): {
  readonly facts: readonly Fact[];
  readonly notes: readonly ConfigNote[];
} {
  const isVrrp = (fact: Fact): fact is VirtualAddressFact =>
    fact.kind === 'virtual-address' && fact.by === 'keepalived';
  const all = given.filter(isVrrp);
  if (!all.some(({ peers }) => peers.length > 0)) return { facts: given, notes: [] };
  const others = new Evidence(given.filter((fact) => !isVrrp(fact)));
  const notes: ConfigNote[] = [];
  const facts = given.map((fact): Fact => {
    if (!isVrrp(fact) || !usesSeparateNetwork(fact, others)) return fact;
    const partners = all.filter(({ settings }) => settings.address === fact.settings.address);
    const ownerOf = ({ addresses: [address = ''] }: HostReference) =>
      partners.find((each) => vrrpAddressesOf(each, all).includes(address))?.machine?.names[0];
    const open = fact.peers.filter((peer) => ownerOf(peer) === undefined);
    const likely = hostsWithoutVrrpFile(others, partners);
    const guessed = likely.length === open.length ? likely : [];
    for (const { addresses } of open) notes.push(leftOutNote(fact.at, 'unmatched', addresses[0]));
    // Without `dev`, keepalived puts the VIP on the interface of VRRP, where clients may not reach it.
    if (!fact.vipInterface) notes.push(leftOutNote(fact.at, 'unjudged', 'unicast_peer'));
    return {
      ...fact,
      ...(fact.vipInterface && { interface: fact.vipInterface }),
      machine: { names: fact.machine?.names ?? [], addresses: [] },
      peers: fact.peers.map((peer) => {
        const name = ownerOf(peer);
        return name ? { names: [name], addresses: [] } : (guessed[open.indexOf(peer)] ?? peer);
      }),
      explained: [fact.machine, ...fact.peers].flatMap((host) => host?.addresses ?? []),
    };
  });
  return { facts, notes };
}

/** Whether the peers are outside the VIP's network, although the named host itself is attached to it. */
function usesSeparateNetwork(fact: VirtualAddressFact, others: Evidence): boolean {
  const { address = '', prefixLength = 128 } = fact.settings;
  const network = `${address}/${Math.min(prefixLength, address.includes(':') ? 64 : 24)}`;
  const isInside = ({ addresses }: HostReference): boolean =>
    addresses.some((each) => cidrContains(network, each));
  const [name] = fact.machine?.names ?? [];
  if (name === undefined || fact.peers.length === 0 || fact.peers.some(isInside)) return false;
  const host = others.findHost(name);
  const isKnownPeer = ({ addresses: [peer] }: HostReference) => !peer || others.findHost(peer);
  if (fact.peers.some(isKnownPeer)) return false;
  return fact.vipInterface !== undefined || (host !== undefined && isInside(host));
}

/** The hosts whose keepalived.conf may be missing: other load balancers, or else other masters. */
function hostsWithoutVrrpFile(
  others: Evidence,
  partners: readonly VirtualAddressFact[],
): HostReference[] {
  const holders = partners.map(({ machine }) => others.findHost(machine?.names[0] ?? ''));
  const balancers = others.proxies.flatMap((proxy) => others.machineOfProxy(proxy) ?? []);
  const masters = holders.every((host) => host && others.masters.has(host)) ? others.masters : [];
  const [found = []] = [balancers, [...masters]]
    .map((hosts) => [...new Set(hosts)].filter((host) => !holders.includes(host)))
    .filter((hosts) => hosts.length > 0);
  return found.map(({ names, addresses }) => ({ names: [...names], addresses: [...addresses] }));
}
