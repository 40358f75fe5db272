import { canonicalIp } from '../../../design/model/network/ip.ts';
import { message, type Localized } from '../../../design/model/message.ts';
import type { ConfigNote, Fact, HostReference, VirtualAddressFact } from '../facts.ts';
import { leftOutNote } from '../text/notes.ts';
import { Evidence } from './evidence.ts';
import { isNameless } from './join-folders.ts';

export const otherUseOfVip: Localized = {
  en: '{address} is skipped, because no load balancer forwards traffic from that address to kube-apiserver.',
};

interface Sorted {
  readonly facts: readonly Fact[];
  readonly notes: readonly ConfigNote[];
}

/**
 * Drops keepalived facts that would add false API load balancers: VIPs of other services, and hosts
 * that the inventory does not list.
 */
export function withoutUnrelatedVipHolders(given: readonly Fact[]): Sorted {
  const ofApi = withoutNonApiVips(given);
  const listed = assignConfigsToBalancers(ofApi.facts);
  return { facts: listed.facts, notes: [...ofApi.notes, ...listed.notes] };
}

const isVrrp = (fact: Fact): fact is VirtualAddressFact =>
  fact.kind === 'virtual-address' && fact.by === 'keepalived';

const addressesOf = ({ settings, alongside = [] }: VirtualAddressFact): string[] => [
  canonicalIp(settings.address ?? '') ?? '',
  ...alongside,
];

/**
 * Drops VIPs that are not the API's and are held by other hosts, such as an ingress VIP on the
 * workers.
 */
function withoutNonApiVips(facts: readonly Fact[]): Sorted {
  const evidence = new Evidence(facts);
  const { proxies, clusters, virtualAddresses: vips, virtual } = evidence;
  const named = [
    ...proxies.flatMap(({ boundTo }) => boundTo),
    ...clusters.flatMap(
      ({ settings, endpointAddress }) => endpointAddress ?? settings.endpoint ?? [],
    ),
  ].flatMap((each) => canonicalIp(each) ?? evidence.findHost(each)?.addresses ?? []);
  const balancers = new Set(proxies.flatMap((proxy) => evidence.machineOfProxy(proxy) ?? []));
  const holdersOf = ({ machine, peers }: VirtualAddressFact) =>
    [...(machine === undefined ? [] : [machine]), ...peers].map((clue) => evidence.machineOf(clue));
  const served = vips.filter((vip) => holdersOf(vip).some((host) => balancers.has(host)));
  const wanted = named.filter((address) => virtual.has(address));
  const ofApi = new Set(wanted.length > 0 ? wanted : served.flatMap(addressesOf));
  const isApiVip = (vip: VirtualAddressFact): boolean =>
    addressesOf(vip).some((address) => ofApi.has(address));
  if (ofApi.size === 0) return withoutVipsOfOtherPrograms(facts, evidence);
  const holders = new Set([...balancers, ...vips.filter(isApiVip).flatMap(holdersOf)]);
  const others = new Set<Fact>(
    vips.filter(
      (vip) =>
        isVrrp(vip) &&
        vip.machine !== undefined &&
        !isApiVip(vip) &&
        !holdersOf(vip).some((host) => holders.has(host)),
    ),
  );
  return {
    facts: facts.filter((fact) => !others.has(fact)),
    notes: [...others].filter(isVrrp).map(({ at, settings }) => ({
      at,
      message: message(otherUseOfVip, { address: settings.address ?? '' }),
    })),
  };
}

/**
 * Leaves out each VIP that no file connects with the API, and whose health check tests another
 * program. It may still be that of the API, so the import is incomplete.
 */
function withoutVipsOfOtherPrograms(facts: readonly Fact[], evidence: Evidence): Sorted {
  const others = facts.filter(isVrrp).filter(({ command = '', software, machine }) => {
    // A script or a command without arguments may test the API, because it does not show its
    // target.
    const mayTestApi =
      !command.includes(' ') || /\.(?:sh|py)\b|\/etc\/|api|kube|443|healthz|readyz/.test(command);
    const isOnMaster = machine !== undefined && evidence.masters.has(evidence.machineOf(machine));
    return software === undefined && !mayTestApi && !isOnMaster;
  });
  const hasBalancers =
    evidence.proxies.length > 0 ||
    evidence.machines.some(({ roles }) => roles.includes('load-balancer'));
  if (hasBalancers || evidence.masters.size === 0) return { facts, notes: [] };
  return {
    facts: facts.filter((fact) => !others.some((each) => each === fact)),
    notes: others.map(({ at, settings }) => leftOutNote(at, 'address', settings.address)),
  };
}

/**
 * If an inventory lists the load balancers, assigns proxy and keepalived configs with an unknown
 * host to them. A folder name or a copied file then creates no extra host.
 */
function assignConfigsToBalancers(facts: readonly Fact[]): Sorted {
  const evidence = new Evidence(facts);
  const hostsWithRoles = (has: (roles: readonly string[]) => boolean) =>
    new Set(
      evidence.machines.flatMap(({ machine, roles }) =>
        has(roles) ? [evidence.machineOf(machine)] : [],
      ),
    );
  const listed = hostsWithRoles((roles) => roles.includes('load-balancer'));
  if (listed.size === 0) return { facts, notes: [] };
  const known = new Set([...hostsWithRoles((roles) => roles.length > 0), ...evidence.masters]);
  const areAllPlaced = [...listed].every(({ addresses }) => addresses.length > 0);
  const isUnmatchedHost = (clue: HostReference): boolean => {
    const host = evidence.machineOf(clue);
    return !known.has(host) && (host.addresses.length === 0 || !areAllPlaced);
  };
  const clues = facts.flatMap((fact): readonly HostReference[] => {
    if (isVrrp(fact)) return [...(fact.machine ? [fact.machine] : []), ...fact.peers];
    return fact.kind === 'proxy' && fact.machine ? [fact.machine] : [];
  });
  const named = new Set(clues.map((clue) => evidence.machineOf(clue)));
  const unplaced = [
    ...new Set(clues.filter(isUnmatchedHost).map((clue) => evidence.machineOf(clue))),
  ];
  const referenceOf = (host: ReturnType<Evidence['machineOf']>): HostReference | undefined =>
    evidence.machines.find(({ machine }) => evidence.machineOf(machine) === host)?.machine;
  // Listed load balancers without a config. Configs with an unknown host are assigned to them in
  // order.
  const free = [...listed]
    .filter((host) => !named.has(host))
    .flatMap((host) => referenceOf(host) ?? []);
  const hostOf = (clue: HostReference): HostReference | undefined =>
    isUnmatchedHost(clue) ? free[unplaced.indexOf(evidence.machineOf(clue))] : clue;
  const notes: ConfigNote[] = [];
  const moved = facts.flatMap((fact): Fact[] => {
    if (!(isVrrp(fact) || fact.kind === 'proxy') || fact.machine === undefined) return [fact];
    // A single config without a host stays unassigned, because it may apply to all listed hosts.
    if (unplaced.length === 1 && isNameless(fact.machine) && free.length > 0) return [fact];
    const machine = hostOf(fact.machine);
    const [about] = [...fact.machine.addresses, ...fact.machine.names];
    if (machine === undefined) {
      notes.push(leftOutNote(fact.at, about === undefined ? 'file' : 'unmatched', about));
      return [];
    }
    if (fact.kind === 'proxy') return [{ ...fact, machine }];
    return [{ ...fact, machine, peers: fact.peers.flatMap((peer) => hostOf(peer) ?? []) }];
  });
  return { facts: moved, notes };
}
