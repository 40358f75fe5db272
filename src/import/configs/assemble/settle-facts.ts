import { isEndpointName } from '../../../design/commands/table/list-names.ts';
import type { ConfigNote, Fact, HostReference, HostFact, VirtualAddressFact } from '../facts.ts';
import { rolesByNameNote } from '../text/notes.ts';
import { omitUndefined } from '../text/omit-undefined.ts';
import { hostRoleOfName, roleOfName, type ConfigRole } from '../text/role-of-name.ts';
import { Evidence, isOnNode } from './evidence.ts';
import { withSharedFlags } from './host-flags.ts';
import { isNameless } from './join-folders.ts';
import { withoutAdvertised } from './shared-addresses.ts';
import { withDaemonSets } from './without-proxy.ts';

/** Decides what a fact means if that depends on the other files. */
export function settleFacts(given: readonly Fact[]): {
  readonly facts: readonly Fact[];
  readonly notes: readonly ConfigNote[];
} {
  const flags = withSharedFlags(withoutAdvertised(given));
  const named = withRolesOfNames(withPublishedPorts(withUsedNetworks(flags.facts)));
  const facts = withProxiesOfVips(withEndpoint(withHolders(withDaemonSets(named.facts))));
  return { facts, notes: [...flags.notes, ...named.notes] };
}

/** Every inventory of kubespray has IPv6 networks, which are off by default. */
function withUsedNetworks(facts: readonly Fact[]): readonly Fact[] {
  if (facts.some((fact) => fact.kind === 'cluster' && fact.ipv6 === 'on')) return facts;
  const used = (networks: readonly string[] | undefined): string[] | undefined => {
    const left = networks?.filter((network) => !network.includes(':'));
    return left?.length === 0 ? undefined : left;
  };
  return facts.map((fact) => {
    if (fact.kind !== 'cluster' || fact.ipv6 === undefined) return fact;
    const { podSubnets, serviceSubnets, ...others } = fact.settings;
    const networks = omitUndefined({
      podSubnets: used(podSubnets),
      serviceSubnets: used(serviceSubnets),
    });
    return { ...fact, settings: { ...others, ...networks } };
  });
}

/** Clients reach a load balancer in a container at the port that its host publishes. */
function withPublishedPorts(facts: readonly Fact[]): readonly Fact[] {
  const ports = facts.filter((fact) => fact.kind === 'published-port');
  return facts.map((fact) => {
    if (fact.kind !== 'proxy') return fact;
    const published = ports.filter(({ inside }) => inside === fact.settings.port);
    const [port, other] = new Set(published.map(({ outside }) => outside));
    return port === undefined || other !== undefined
      ? fact
      : { ...fact, settings: { ...fact.settings, port } };
  });
}

/** Hosts without a role, as in /etc/hosts, get that of their name, unless a file lists such hosts. */
function withRolesOfNames(facts: readonly Fact[]): ReturnType<typeof settleFacts> {
  const isBare = (fact: Fact): fact is HostFact =>
    fact.kind === 'machine' && fact.roles.length === 0;
  if (!facts.some(isBare)) return { facts, notes: [] };
  const evidence = new Evidence(facts);
  const { machines, proxies, etcd, masters } = evidence;
  const isListed = (role: ConfigRole): boolean =>
    machines.some(({ roles, isOnlyOwn }) => roles.includes(role) && !isOnlyOwn);
  const isOpen = {
    'control-plane':
      !isListed('control-plane') && proxies.every(({ backends }) => backends.length === 0),
    etcd: !isListed('etcd') && etcd.length === 0,
    'load-balancer':
      !isListed('load-balancer') && proxies.every((proxy) => !evidence.machineOfProxy(proxy)),
    worker: !isListed('worker'),
  };
  const roles = new Map<Fact, ConfigRole>();
  const stated = new Set(
    machines.flatMap((fact) => (fact.roles.length === 0 ? [] : evidence.machineOf(fact.machine))),
  );
  for (const fact of machines.filter(isBare)) {
    if (stated.has(evidence.machineOf(fact.machine))) continue;
    const role = hostRoleOfName(...fact.machine.names);
    if (role === undefined || !isOpen[role]) continue;
    if (!masters.has(evidence.machineOf(fact.machine))) roles.set(fact, role);
  }
  const [first] = roles.keys();
  // `node-1` is only a worker beside hosts that are masters.
  const hasMasters = masters.size > 0 || [...roles.values()].includes('control-plane');
  if (!hasMasters) return { facts, notes: [] };
  const names = machines.flatMap((fact) => (roles.has(fact) ? fact.machine.names.slice(0, 1) : []));
  const hasEndpointTarget =
    evidence.virtual.size > 0 || evidence.clusters.some(({ settings }) => settings.endpoint);
  return {
    facts: facts.map((fact): Fact => {
      if (!isBare(fact)) return fact;
      const { at, machine } = fact;
      const [address] = machine.addresses;
      const isVip = fact.isCalledVip ?? machine.names.map(roleOfName).includes('vip');
      if (!hasEndpointTarget && address !== undefined && isVip) {
        const named = omitUndefined({ name: machine.names.find(isEndpointName) });
        return {
          kind: 'virtual-address',
          at,
          ...named,
          by: 'keepalived',
          peers: [],
          settings: { address },
        };
      }
      const role = roles.get(fact);
      return role === undefined ? fact : { ...fact, roles: [role], isOnlyOwn: true };
    }),
    notes: first ? [rolesByNameNote(first.at, [...new Set(names)])] : [],
  };
}

/**
 * The load balancers in a list of hosts are those that run keepalived, if its files do not say where
 * they are. A VIP that nobody is known to hold is only the API endpoint.
 */
function withHolders(facts: readonly Fact[]): readonly Fact[] {
  const isVip = (fact: Fact): fact is VirtualAddressFact =>
    fact.kind === 'virtual-address' && fact.by === 'keepalived';
  const vips = facts.filter(isVip);
  if (vips.length === 0) return facts;
  const evidence = new Evidence(facts);
  const clues = [
    ...new Set(vips.flatMap(({ machine, peers }) => [...(machine ? [machine] : []), ...peers])),
  ];
  const taken = new Set(clues.map((clue) => evidence.machineOf(clue)));
  const listed = new Map(
    evidence.machines
      .filter(({ roles }) => roles.includes('load-balancer'))
      .map(({ machine }) => [evidence.machineOf(machine), machine]),
  );
  const free = [...listed].flatMap(([machine, clue]) => (taken.has(machine) ? [] : [clue]));
  const nameless = clues.filter(isNameless);
  const hostOf = (clue: HostReference): HostReference => free[nameless.indexOf(clue)] ?? clue;
  const rest = clues.every(isNameless) ? free.slice(nameless.length) : [];
  return facts.flatMap((fact): Fact[] => {
    if (fact.kind === 'proxy' && fact.machine) return [{ ...fact, machine: hostOf(fact.machine) }];
    if (!isVip(fact)) return [fact];
    const { at, machine, settings } = fact;
    const peers = [...fact.peers.map(hostOf), ...rest];
    if (machine !== undefined) return [{ ...fact, machine: hostOf(machine), peers }];
    // A list can have further VIPs, which keepalived does not move.
    const isMoved = vips.some((each) => each.machine && each.settings.address === settings.address);
    if (fact.peers.length === 0 && clues.length > 0 && !isMoved) return [];
    if (peers.length > 0 || clues.length > 0) return [{ ...fact, peers }];
    const label = omitUndefined({ endpointLabel: fact.name });
    return [{ kind: 'cluster', at, ...label, settings: { endpoint: settings.address ?? '' } }];
  });
}

/** If the only proxy of a VIP's holder listens on 127.0.0.1, it is a load balancer with a wrong address. */
function withProxiesOfVips(facts: readonly Fact[]): readonly Fact[] {
  if (!facts.some((fact) => fact.kind === 'proxy' && isOnNode(fact))) return facts;
  const evidence = new Evidence(facts);
  const holders = evidence.virtualAddresses.flatMap(({ by, machine }) =>
    by === 'keepalived' && machine ? evidence.machineOf(machine) : [],
  );
  const others = evidence.proxies.filter((proxy) => !isOnNode(proxy));
  const [port] = evidence.clusters.flatMap(({ endpointPort }) => endpointPort ?? []);
  return facts.map((fact): Fact => {
    if (fact.kind !== 'proxy' || !isOnNode(fact)) return fact;
    const host = evidence.machineOfProxy(fact);
    if (host === undefined || !holders.includes(host)) return fact;
    if (others.some((other) => (evidence.machineOfProxy(other) ?? host) === host)) return fact;
    // A master can serve the VIP itself, at the port of its API server.
    const isDirect =
      evidence.masters.has(host) && [undefined, evidence.apiServerPort].includes(port);
    const isAtPort = port === undefined || port === fact.settings.port;
    return isAtPort && !isDirect ? { ...fact, isForVip: true } : fact;
  });
}

/** If one name in a certificate is that of no host, clients use it. Of several, hosts join at that one. */
function withEndpoint(facts: readonly Fact[]): readonly Fact[] {
  if (!facts.some((fact) => fact.kind === 'cluster' && fact.possibleEndpoints)) return facts;
  const evidence = new Evidence(facts);
  const joined = new Set(evidence.clusters.map(({ joinsAt }) => joinsAt));
  return facts.map((fact) => {
    if (fact.kind !== 'cluster' || fact.possibleEndpoints === undefined) return fact;
    const { endpointPort: _, ...others } = fact;
    const open = fact.possibleEndpoints.filter((each) => evidence.find(each) === undefined);
    const endpoint =
      evidence.virtual.size > 0
        ? open.find((each) => evidence.virtual.has(each))
        : open.find((each) => open.length === 1 || joined.has(each));
    return endpoint === undefined ? others : { ...fact, settings: { ...fact.settings, endpoint } };
  });
}
