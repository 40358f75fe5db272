import { canonicalIp } from '../../../design/model/network/ip.ts';
import { localizedTexts } from '../../../design/model/message.ts';
import type { LoadBalancer } from '../../../design/model/topology.ts';
import type { FactId } from '../../../design/model/provenance/unknown-facts.ts';
import { assumedHealthCheck, unforwardedPorts } from '../distributions/named-installer.ts';
import { isLoopback } from '../text/address-port.ts';
import { isNodeLocal, type Evidence } from './evidence.ts';
import type { FileLine, ProxyFact, ProxyAnswers } from '../facts.ts';
import { roleOfName } from '../text/role-of-name.ts';
import { markUnfitBinds } from './host-values.ts';
import { formatFileLine, type KnownHost } from './known-hosts.ts';
import { notBoundToVipFaults } from './vip-faults.ts';
import { lvsNatFaults, proxylessVipSettings } from './without-proxy.ts';

const texts = localizedTexts({
  oneMachine:
    'Quorate could not determine which host this load balancer runs on, so it added a separate host for it.',
  second: '“{machine}” already has a load balancer ({place}), so this one is skipped.',
  unseen:
    'Quorate could not determine how traffic is forwarded from {machines} to the masters, so it assumes a load balancer that forwards to all masters. Import that load balancer’s haproxy.cfg or nginx.conf too.',
  noMaster:
    'Quorate did not find a master. Also import an inventory, the output of “kubectl get nodes -o json”, or the haproxy.cfg or nginx.conf from {machines}.',
  missing: 'master “{machine}” ({place}) is not a backend of this load balancer.',
  only: 'the API endpoint {address} points only to this load balancer. Unless keepalived can fail the address over to another host, this host is a single point of failure.',
  twice: 'this backend points to the same host as the backend in {place}.',
});

/** A load balancer, with the host that it runs on. */
export interface FoundBalancer {
  readonly machine: KnownHost;
  readonly settings: Partial<ProxyAnswers>;
  /** Masters behind it, each with its standby flag. */
  readonly backends: ReadonlyMap<KnownHost, boolean>;
  /** Empty if no file describes the load balancer itself. */
  readonly places: readonly FileLine[];
  /**
   * Facts about the load balancer that no file states. `settings` can hold assumed values for them.
   */
  readonly unknown: readonly FactId[];
}

/** Returns the load balancers from all files, one per host. */
export function balancersOf(evidence: Evidence): readonly FoundBalancer[] {
  const found = new Map<KnownHost, FoundBalancer>();
  const addBalancer = (machine: KnownHost, proxy: ProxyFact): void => {
    const before = found.get(machine);
    if (before === undefined) found.set(machine, balancerFromConfig(evidence, machine, proxy));
    else if (before.settings.port !== proxy.settings.port) {
      const [place = proxy.at] = before.places;
      const data = { machine: evidence.nameOf(machine, 'lb'), place: formatFileLine(place) };
      evidence.addNote(proxy.at, texts.second, data, ['file']);
    }
  };
  const open: ProxyFact[] = [];
  // Sorts proxies without `software` last. They come from an inventory, which has less detail than
  // the proxy's own config.
  const vaguenessOf = ({ settings }: ProxyFact): number => Number(settings.software === undefined);
  for (const proxy of evidence.proxies.toSorted((a, b) => vaguenessOf(a) - vaguenessOf(b))) {
    reportBackendMismatches(evidence, proxy);
    const machine = evidence.machineOfProxy(proxy);
    if (isNodeLocal(proxy)) continue;
    if (machine === undefined) open.push(proxy);
    else addBalancer(machine, proxy);
  }
  const waiting = hostsNeedingLoadBalancer(evidence).filter((machine) => !found.has(machine));
  for (const [at, proxy] of open.entries()) {
    // `open` has the configs whose host is unknown. A single one applies to all `waiting` hosts.
    // Several are assigned to them in order.
    const machines = open.length === 1 ? waiting : waiting.slice(at, at + 1);
    for (const machine of machines) addBalancer(machine, proxy);
    // A config without backends is a template, and adds no load balancer if one is already known.
    if (machines.length > 0 || (proxy.backends.length === 0 && found.size > 0)) continue;
    const named = hostOfEndpoint(evidence);
    if (named !== undefined && open.length === 1) {
      addBalancer(named, proxy);
      continue;
    }
    const [address] = unexplainedEndpoints(evidence);
    if (address === undefined) evidence.addNote(proxy.at, texts.oneMachine);
    const addresses = address === undefined ? [] : [address];
    addBalancer({ names: [], addresses, places: [proxy.at] }, proxy);
  }
  const rest = waiting.filter((machine) => !found.has(machine));
  for (const machine of rest) found.set(machine, impliedBalancer(evidence, machine));
  const unseen = rest.filter((machine) => found.get(machine)?.settings.software !== 'none');
  // Assigns names in order, so that the numbers do not depend on which one is used first.
  for (const machine of found.keys()) evidence.nameOf(machine, 'lb');
  if (unseen.length > 0) {
    evidence.assume([], evidence.masters.size === 0 ? texts.noMaster : texts.unseen, {
      machines: unseen.map((each) => evidence.nameOf(each, 'lb')),
    });
  }
  const [only, second] = found.values();
  const address = evidence.clusters
    .map(({ settings }) => settings.endpoint)
    .find((each) => only?.machine.addresses.includes(each ?? ''));
  const [place] = only?.places ?? [];
  if (second === undefined && address !== undefined && place !== undefined)
    evidence.addNote(place, texts.only, { address });
  return [...found.values()];
}

/**
 * Returns hosts that must have a load balancer: possible holders of the VIP, and those that an
 * inventory lists as load balancers.
 */
function hostsNeedingLoadBalancer(evidence: Evidence): readonly KnownHost[] {
  const holders = evidence.virtualAddresses.flatMap(({ by, machine, peers }) => {
    if (by !== 'keepalived') return [];
    return [...(machine === undefined ? [] : [machine]), ...peers];
  });
  const named = evidence.machines.flatMap(({ machine, roles }) =>
    roles.includes('load-balancer') ? [machine] : [],
  );
  return [...new Set([...holders, ...named].map((clue) => evidence.machineOf(clue)))];
}

/** Returns the host with the address of the API endpoint, if only a file like /etc/hosts has it. */
function hostOfEndpoint(evidence: Evidence): KnownHost | undefined {
  const [machine] = evidence.clusters.flatMap(
    ({ settings }) => evidence.findHost(canonicalIp(settings.endpoint ?? '') ?? '') ?? [],
  );
  const lines = evidence.machines.filter((fact) => evidence.machineOf(fact.machine) === machine);
  const isFree =
    lines.length === machine?.places.length &&
    lines.every(({ roles }) => roles.length === 0) &&
    !machine.names.some((name) => roleOfName(name) === 'vip');
  return isFree ? machine : undefined;
}

/** Returns addresses of API endpoints that no file assigns to a host or a VIP. */
export function unexplainedEndpoints(evidence: Evidence): readonly string[] {
  return evidence.clusters.flatMap(({ settings, endpointAddress }) => {
    const address = canonicalIp(endpointAddress ?? settings.endpoint ?? '');
    const isKnown =
      address === undefined ||
      // A loopback endpoint counts as known, because it is the local proxy of each node.
      isLoopback(address) ||
      evidence.findHost(address) !== undefined ||
      evidence.virtual.has(address);
    return isKnown ? [] : [address];
  });
}

function balancerFromConfig(
  evidence: Evidence,
  machine: KnownHost,
  proxy: ProxyFact,
): FoundBalancer {
  const backends = new Map<KnownHost, boolean>();
  for (const { machine: clue, standby } of proxy.backends) {
    const master = evidence.machineOf(clue);
    if (!backends.has(master)) backends.set(master, standby);
  }
  // A config without backends is a template that loops over its servers, so all masters are
  // assumed.
  const isLoop = proxy.backends.length === 0;
  if (isLoop) for (const master of evidence.masters) backends.set(master, false);
  const isBound = proxy.boundTo.some((each) => evidence.virtual.has(canonicalIp(each) ?? ''));
  markUnfitBinds(evidence, machine, proxy, isBound);
  const { mode, faults = [], ...stated } = proxy.settings;
  const settings = {
    ...stated,
    ...(stated.healthCheck === undefined && assumedHealthCheck(evidence, stated.software)),
    port: stated.port ?? likelyBalancerPort(evidence, machine),
    ...(mode === 'http' && { mode }),
    ...(isBound && { bindTo: 'vip' as const }),
    faults: [
      ...faults,
      ...notBoundToVipFaults(evidence, machine, proxy),
      ...lvsNatFaults(evidence, machine, proxy),
      ...unforwardedPorts(evidence, machine, proxy),
    ],
  };
  const isOpen =
    isLoop ||
    Object.values(proxy.settings).includes(undefined) ||
    proxy.backends.some(({ port }) => port === undefined) ||
    // The settings of LVS are never fully known, because it also depends on the routes of the
    // masters.
    stated.software === 'lvs';
  const unknown: FactId[] = [
    ...(stated.port === undefined ? (['port'] as const) : []),
    ...(isOpen ? (['settings'] as const) : []),
  ];
  return { machine, settings, backends, places: [proxy.at], unknown };
}

/** The port that a load balancer most likely has if its config does not say it. */
function likelyBalancerPort(evidence: Evidence, machine: KnownHost): number {
  const [stated] = [
    ...evidence.clusters.flatMap(({ endpointPort }) => endpointPort ?? []),
    ...evidence.proxies.flatMap((proxy) => (isNodeLocal(proxy) ? [] : (proxy.settings.port ?? []))),
  ];
  // On a master, 6443 is taken by kube-apiserver.
  return stated ?? (evidence.masters.has(machine) ? 8443 : 6443);
}

function impliedBalancer(evidence: Evidence, machine: KnownHost): FoundBalancer {
  const isListed = evidence.machines.some(
    (fact) => fact.roles.includes('load-balancer') && evidence.machineOf(fact.machine) === machine,
  );
  const direct = proxylessVipSettings(evidence, machine);
  if (direct !== undefined) {
    return {
      machine,
      settings: direct,
      backends: new Map([[machine, false]]),
      places: [],
      unknown: [],
    };
  }
  const own = evidence.virtualAddresses.find(
    (fact) => fact.machine !== undefined && evidence.machineOf(fact.machine) === machine,
  );
  const port = evidence.machines.find(
    (fact) => fact.port !== undefined && evidence.machineOf(fact.machine) === machine,
  )?.port;
  const named =
    own?.software ??
    evidence.machines.find(
      (fact) => fact.software !== undefined && evidence.machineOf(fact.machine) === machine,
    )?.software ??
    evidence.proxies.find((proxy) => !isNodeLocal(proxy) && evidence.states.length > 0)?.settings
      .software;
  const settings: Partial<LoadBalancer> = {
    ...(named === undefined ? {} : { software: named }),
    ...assumedHealthCheck(evidence, named),
    port: port ?? likelyBalancerPort(evidence, machine),
  };
  const backends = new Map([...evidence.masters].map((master) => [master, false]));
  const isChecked = evidence.virtualAddresses.some(({ software }) => software !== undefined);
  // The port of the API endpoint implies the load balancer's port, unless the API server on the
  // same host uses that port.
  const isImplied =
    evidence.clusters.some(({ endpointPort }) => endpointPort !== undefined) &&
    !(evidence.masters.has(machine) && settings.port === evidence.apiServerPort);
  const unknown =
    !isListed && !isChecked ? 'invented' : isImplied || port !== undefined ? undefined : 'port';
  return { machine, settings, backends, places: [], unknown: unknown ? [unknown] : [] };
}

/**
 * Adds a note for each master that is missing from the proxy's backends, and for backends that are
 * the same host or have another port.
 */
function reportBackendMismatches(evidence: Evidence, { at, backends }: ProxyFact): void {
  const seen = new Map<KnownHost, FileLine>();
  const { apiServerPort } = evidence;
  const isMixed = backends.some(({ port }) => port === apiServerPort);
  for (const { machine: clue, at: place, port = apiServerPort } of backends) {
    const machine = evidence.machineOf(clue);
    if (isMixed && port !== apiServerPort && !seen.has(machine))
      evidence.leaveOut(place, 'backend-port', String(port));
    const before = seen.get(machine);
    if (before === undefined) seen.set(machine, place);
    else evidence.addNote(place, texts.twice, { place: formatFileLine(before) });
  }
  const named = evidence.etcd
    .flatMap(({ members }) => members.map((clue) => evidence.machineOf(clue)))
    .filter(({ names }) => names.some((name) => roleOfName(name) === 'control-plane'));
  // etcd members with names such as `master3` count as masters if at least one of them is a
  // backend.
  const likely = named.some((machine) => seen.has(machine)) ? named : [];
  for (const master of new Set([...evidence.masters, ...likely])) {
    const place = master.places.find(({ file }) => file !== at.file) ?? master.places[0];
    if (seen.has(master) || seen.size === 0 || place === undefined) continue;
    evidence.addNote(at, texts.missing, {
      machine: evidence.nameOf(master, 'lb'),
      place: formatFileLine(place),
    });
  }
}
