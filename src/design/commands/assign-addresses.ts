import { domainChain, indexTopology } from '../graph/topology-index.ts';
import { isExample } from '../model/examples.ts';
import {
  canonicalIp,
  cidrContains,
  ipFamily,
  nthAddress,
  parseCidr,
  type Cidr,
} from '../model/ip.ts';
import { localizedTexts, message, type Message } from '../model/message.ts';
import type { Host, KubeVipEndpoint, Topology, VipEndpoint } from '../model/topology.ts';
import { applyCommand } from './apply.ts';
import type { Command } from './command.ts';
import { firstProposed, nextFreeAddress, takenAddresses } from './parts/free-addresses.ts';

const texts = localizedTexts({
  label: 'Assign addresses of {cidr} to {count} {count|host|hosts}',
  labelByZone: 'Assign addresses from the subnets of the zones',
  none: 'This is not a network. Write it as 10.0.1.0/24 or fd00:1::/64.',
  full: '{cidr} has only {count} free {count|address|addresses}, but {wanted} {wanted|host needs|hosts need} one. Choose a larger network or fewer hosts.',
});

/** The result of an assignment for one host. */
export interface AssignedAddress {
  readonly host: Host;
  /** The previous address in the network's family, if there was one. */
  readonly before: string | undefined;
  /** Undefined: the address stays the same. */
  readonly after: string | undefined;
}

/** A VIP that moves to the new network together with its hosts. */
export interface MovedAddress {
  readonly endpoint: VipEndpoint | KubeVipEndpoint;
  readonly before: string;
  readonly after: string;
}

export type AddressPlan =
  | {
      readonly ok: true;
      readonly hosts: readonly AssignedAddress[];
      readonly endpoints: readonly MovedAddress[];
      readonly command: Command;
    }
  | { readonly ok: false; readonly problem: Message };

/**
 * Assigns free addresses of a network to hosts, in document order. `10.0.1.11/24` starts at
 * 10.0.1.11, `10.0.1.0/24` after the addresses that are usually left to routers. A host that
 * already has an address of this family keeps it, unless it is an example or `replace` is set.
 * A host with only the other family gets the address as its second one. Addresses that the design
 * uses elsewhere, and DHCP ranges, are skipped. A VIP cannot stay in another network than its hosts, so
 * it gets an address after theirs.
 */
export function planAddresses(
  topology: Topology,
  hostIds: ReadonlySet<string>,
  text: string,
  replace: boolean,
): AddressPlan {
  const network = parseCidr(text.trim());
  if (network === undefined) return { ok: false, problem: message(texts.none) };
  const chosen = topology.hosts.filter(({ id }) => hostIds.has(id));
  const own = (host: Host): string | undefined =>
    host.addresses.find((address) => ipFamily(address) === network.family);
  const needs = (host: Host): boolean => {
    const address = own(host);
    return replace || address === undefined || isExample(topology, address);
  };
  const taken = takenAddresses(topology);
  for (const host of chosen.filter(needs)) taken.delete(canonicalIp(own(host) ?? '') ?? '');

  const hosts: AssignedAddress[] = [];
  const commands: Command[] = [];
  // 10.0.1.11/24 means the addresses from 11 on.
  let from = canonicalIp(text.trim().split('/')[0] ?? '');
  if (from === nthAddress(network.text, 0)) {
    from = nthAddress(network.text, firstProposed) ?? nthAddress(network.text, 2);
  }
  for (const host of chosen) {
    const before = own(host);
    if (!needs(host)) {
      hosts.push({ host, before, after: undefined });
      continue;
    }
    const after = nextFreeAddress(network.text, taken, topology.network.dhcpRanges, from);
    if (after === undefined) {
      const wanted = chosen.filter(needs).length;
      const data = { cidr: network.text, count: commands.length, wanted };
      return { ok: false, problem: message(texts.full, data) };
    }
    from = after;
    taken.add(after);
    hosts.push({ host, before, after });
    const addresses =
      before === undefined
        ? [...host.addresses.filter((address) => address !== ''), after]
        : host.addresses.map((address) => (address === before ? after : address));
    commands.push({
      type: 'update-element',
      collection: 'hosts',
      id: host.id,
      patch: { addresses },
    });
  }
  const label = message(texts.label, { cidr: network.text, count: commands.length });
  const given = new Set(hosts.flatMap(({ host, after }) => (after === undefined ? [] : host.id)));
  const endpoints = leftBehind(topology, given, network).flatMap((endpoint): MovedAddress[] => {
    const after = nextFreeAddress(network.text, taken, topology.network.dhcpRanges, from);
    if (after === undefined) return [];
    taken.add(after);
    return [{ endpoint, before: endpoint.address, after }];
  });
  for (const { endpoint, after } of endpoints) {
    // The prefix length of the old network does not apply to the new one.
    const length = endpoint.kind === 'vip' ? { prefixLength: network.prefixLength } : {};
    const patch = { address: after, ...length };
    commands.push({ type: 'update-element', collection: 'endpoints', id: endpoint.id, patch });
  }
  return { ok: true, hosts, endpoints, command: { type: 'batch', label, commands } };
}

/** Whether the design says for some locations which subnet they have. */
export function hasLocalSubnets({ network }: Topology): boolean {
  return network.hostSubnets.some(({ failureDomain }) => failureDomain !== undefined);
}

/**
 * Like {@link planAddresses}, but each host uses the subnet of its nearest location that has one, or
 * else the subnet without a location. A host that has neither stays as it is.
 */
export function planLocalAddresses(
  topology: Topology,
  hostIds: ReadonlySet<string>,
  replace: boolean,
): AddressPlan {
  const index = indexTopology(topology);
  const { hostSubnets } = topology.network;
  const bySubnet = new Map<string, Set<string>>();
  for (const { id, failureDomain } of topology.hosts) {
    const [subnet] = [...domainChain(index, failureDomain), undefined].flatMap((domain) =>
      hostSubnets.filter((each) => each.failureDomain === domain?.id),
    );
    if (subnet === undefined || !hostIds.has(id)) continue;
    bySubnet.set(subnet.cidr, (bySubnet.get(subnet.cidr) ?? new Set<string>()).add(id));
  }
  const plans = [];
  // Subnets can overlap, so each one sees the addresses that the others gave.
  let design = topology;
  for (const [cidr, hosts] of bySubnet) {
    const plan = planAddresses(design, hosts, cidr, replace);
    if (!plan.ok) return plan;
    const result = applyCommand(design, plan.command);
    if (!result.ok) return { ok: false, problem: result.reason };
    design = result.topology;
    plans.push(plan);
  }
  const commands = plans.map(({ command }) => command);
  return {
    ok: true,
    hosts: plans.flatMap(({ hosts }) => hosts),
    endpoints: plans.flatMap(({ endpoints }) => endpoints),
    command: { type: 'batch', label: message(texts.labelByZone), commands },
  };
}

/** VIPs without a real address, or with one from another network, if all their hosts get new ones. */
function leftBehind(
  topology: Topology,
  given: ReadonlySet<string>,
  { text, family }: Cidr,
): (VipEndpoint | KubeVipEndpoint)[] {
  const { endpoints, components } = topology;
  const hostOf = new Map(components.map(({ id, host }) => [id, host]));
  return endpoints.filter((endpoint): endpoint is VipEndpoint | KubeVipEndpoint => {
    if (endpoint.kind !== 'vip' && endpoint.kind !== 'kube-vip') return false;
    const { address, members } = endpoint;
    const moves = members.length > 0 && members.every((id) => given.has(hostOf.get(id) ?? ''));
    const stays = ipFamily(address) !== family || cidrContains(text, address);
    return moves && (address === '' || isExample(topology, address) || !stays);
  });
}
