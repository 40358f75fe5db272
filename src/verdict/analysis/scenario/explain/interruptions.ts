import { controlPlaneBackendsOf, votersOf } from '../../../../design/graph/topology-index.ts';
import { controllerLeaseOf } from '../../../../design/model/control-plane/control-plane-timers.ts';
import { localizedTexts, message } from '../../../../design/model/message.ts';
import {
  etcdClientTimers,
  etcdTimersOf,
  nginxTimers,
  vrrpTimers,
  type LeaseTimers,
} from '../../../../design/model/default-timers.ts';
import { partId } from '../../../../design/model/ids.ts';
import type { LoadBalancer } from '../../../../design/model/topology.ts';
import type { Interruption } from '../scenario-report.ts';
import { leaderlessDelay } from '../../structure/etcd-leader.ts';
import type { SideState } from '../../verdict.ts';
import {
  checkPaceOf,
  type CheckPace,
  failureDetectionTime,
  type FailureDetection,
} from './backend-notice.ts';
import { endpointDelays } from './endpoint-times.ts';
import { leaseTakeoverTime } from './lease.ts';
import { nameListMessage } from './names.ts';
import { nodeProxyDelays } from './node-proxies.ts';
import { openConnectionDelays } from './open-connections.ts';
import type { Situation } from './situation.ts';
import { awsZoneInterruptions } from './aws-zone-interruptions.ts';
import { dnsFailoverDelays } from './dns-names.ts';
import { installedEtcdAccess } from '../../../../design/graph/embedded-etcd.ts';
import { kubeVipDelays } from './kube-vip-delays.ts';

const texts = localizedTexts({
  election:
    'If the etcd leader was on {members}, writes pause until a new leader is elected (up to twice the election timeout of {timeout} ms)',
  etcdClients:
    'kube-apiserver on {masters} closes its connections to {members} after {timeout} s without a response, and idle connections after at most {idle} s. Until then, requests on these connections hang',
  leaderless:
    'Requests to {masters} hang until health checks detect that etcd has no leader there. This duration was measured with the default timers',
  refused:
    'HAProxy ({balancers}) removes {masters} after {fall} failed {fall|check|checks} (first {interval} s apart, then {fast} s). Until then, it retries refused connections on another master',
  silent:
    'HAProxy ({balancers}) removes {masters} after {fall} {fall|check|checks} with no response (first {interval} s apart, then {fast} s, with a timeout of {connect} s each). Until then, new connections sent there hang',
  imported:
    'HAProxy ({balancers}) removes {masters} after {fall} failed {fall|check|checks}, at most {interval} s apart. Until then, new connections sent there can fail or hang',
  passive:
    'NGINX ({balancers}) has no active health checks. A new connection to {masters} waits up to {connect} s, then tries the next master. After {fails} {fails|failure|failures} in {pause} s, NGINX skips the failed master for {pause} s at a time',
  lvs: 'LVS ({balancers}) removes {masters} after {fall} failed {fall|check|checks}, {interval} s apart. Until then, new connections sent there fail',
  killed:
    'If keepalived on {from} was killed, it did not release {endpoint}, so both hosts hold the VIP until keepalived runs again. With the exported files, keepalived restarts after {restart} s',
  controllers:
    '{processes}: if the leader was on {masters}, another instance takes over when the {duration} s lease expires',
});

/** Returns the temporary interruptions between two situations, with their durations. */
export function interruptionsBetween(
  before: Situation,
  now: Situation,
  side: SideState,
): readonly Interruption[] {
  const found = controllerTakeovers(before, now, side);
  if (side.api === 'unavailable') return found;
  return [
    ...killedKeepalivedDelays(before, now, side),
    ...etcdElectionDelays(before, now, side),
    ...etcdClientTimeouts(before, now),
    ...leaderlessDelays(before, now, side),
    ...kubeVipDelays(before, now, side),
    ...backendRemovalDelays(before, now, side),
    ...nodeProxyDelays(before, now, side),
    ...dnsFailoverDelays(before, now, side),
    ...endpointDelays(before, now, side),
    ...openConnectionDelays(before, now, side),
    ...awsZoneInterruptions(before, now, side),
    ...found,
  ];
}

/**
 * Returns an interruption for each VIP holder whose keepalived was killed. The VIP then stays on
 * that host too (measured), until the exported config restarts keepalived.
 */
function killedKeepalivedDelays(
  before: Situation,
  now: Situation,
  side: SideState,
): Interruption[] {
  const { restart } = vrrpTimers;
  return now.vipHolderChanges(before, side).flatMap(({ endpoint, from, to }): Interruption[] => {
    const isKilled =
      endpoint.kind === 'vip' &&
      from !== null &&
      to !== null &&
      now.scenario.failed.includes(partId(from, 'keepalived')) &&
      now.isRunning(from);
    if (!isKilled) return [];
    const names = {
      from: nameListMessage(now.index, [from]),
      endpoint: nameListMessage(now.index, [endpoint.id]),
    };
    return [
      { what: message(texts.killed, { ...names, restart }), takes: { min: 0, max: restart } },
    ];
  });
}

/**
 * Returns the interruptions from external etcd members that stop responding. A master's open
 * connections to them hang, although it has other members. After a cut, the lab still saw writes
 * fail at twice the timeout, so the time includes the idle connections.
 */
function etcdClientTimeouts(before: Situation, now: Situation): Interruption[] {
  const groups = new Map<string, { members: readonly string[]; masters: string[] }>();
  for (const master of now.index.controlPlanes) {
    const access = installedEtcdAccess(now.index, master);
    if (access?.placement !== 'external' || !now.isUsable(master.id)) continue;
    const isReachable = (
      situation: Situation,
      { id, host }: { id: string; host: string },
    ): boolean => situation.hostUp(host) && situation.canReach(master.id, id);
    const members = access.members
      .filter((member) => isReachable(before, member) && !isReachable(now, member))
      .map(({ id }) => id);
    if (members.length === 0) continue;
    const key = members.join(' ');
    const group = groups.get(key) ?? { members, masters: [] };
    group.masters.push(master.id);
    groups.set(key, group);
  }
  const { ping, timeout } = etcdClientTimers;
  return [...groups.values()].map(({ members, masters }) => ({
    what: message(texts.etcdClients, {
      masters: nameListMessage(now.index, masters),
      members: nameListMessage(now.index, members),
      timeout,
      idle: ping + timeout,
    }),
    takes: { min: 0, max: members.some((id) => now.isRunning(id)) ? ping + timeout : timeout },
  }));
}

/** Returns the interruption from masters that stop being ready, because their members have no leader. */
function leaderlessDelays(before: Situation, now: Situation, side: SideState): Interruption[] {
  const leaderless = new Set(side.etcd.flatMap(({ split }) => split?.leaderless ?? []));
  if (leaderless.size === 0) return [];
  const masters = now.index.controlPlanes.flatMap((master) => {
    const { id } = master;
    const isLost = before.isUsable(id) && !now.isUsable(id) && now.isRunning(id, 'kube-apiserver');
    const members = installedEtcdAccess(now.index, master)?.members ?? [];
    return isLost && members.some(({ host }) => leaderless.has(host)) ? id : [];
  });
  const what = message(texts.leaderless, { masters: nameListMessage(now.index, masters) });
  return masters.length === 0 ? [] : [{ what, takes: { min: 0, max: leaderlessDelay } }];
}

function etcdElectionDelays(before: Situation, now: Situation, side: SideState): Interruption[] {
  return side.etcd.flatMap(({ cluster: id, quorum }): Interruption[] => {
    const cluster = now.index.clusters.get(id);
    if (cluster === undefined || !quorum || !hadQuorum(before, side, id)) return [];
    const lost = votersOf(now.index, cluster).filter(
      (voter) =>
        isInQuorum(before, voter.id, voter.host, id) && !isInQuorum(now, voter.id, voter.host, id),
    );
    if (lost.length === 0) return [];
    const { electionTimeout: timeout } = etcdTimersOf(cluster);
    const members = nameListMessage(
      now.index,
      lost.map((voter) => voter.id),
    );
    return [
      {
        what: message(texts.election, { members, timeout }),
        takes: { min: timeout / 1000, max: (2 * timeout) / 1000 },
        affects: 'writes',
      },
    ];
  });
}

function hadQuorum(before: Situation, side: SideState, cluster: string): boolean {
  return before
    .statesOfHostsOn(side)
    .some(({ etcd }) => etcd.some((each) => each.cluster === cluster && each.quorum));
}

function isInQuorum(situation: Situation, voter: string, host: string, cluster: string): boolean {
  const etcd = situation.stateAt(host)?.etcd.find((each) => each.cluster === cluster);
  return situation.isRunning(voter) && etcd?.quorum === true;
}

function backendRemovalDelays(before: Situation, now: Situation, side: SideState): Interruption[] {
  const groups = new Map<
    string,
    { notice: FailureDetection; pace: CheckPace; masters: readonly string[]; balancers: string[] }
  >();
  for (const id of side.servingLoadBalancers) {
    const balancer = now.index.components.get(id);
    if (balancer?.kind !== 'load-balancer') continue;
    const pace = checkPaceOf(now.index.topology, balancer);
    const lost = lostBackends(before, now, balancer);
    for (const notice of ['refused', 'silent', 'passive', 'lvs'] as const) {
      const masters = lost.get(notice);
      if (masters === undefined) continue;
      const paceKey = notice === 'passive' ? '' : JSON.stringify(pace);
      const key = [notice, paceKey, ...masters].join(' ');
      const group = groups.get(key) ?? { notice, pace, masters, balancers: [] };
      group.balancers.push(id);
      groups.set(key, group);
    }
  }
  return [...groups.values()].map(({ notice, pace, masters, balancers }) => {
    const names = {
      masters: nameListMessage(now.index, masters),
      balancers: nameListMessage(now.index, balancers),
    };
    return {
      what: message(texts[pace.isImported ? 'imported' : notice], {
        ...names,
        ...timerValuesOf(notice, pace),
      }),
      takes: failureDetectionTime(notice, pace),
    };
  });
}

/** The masters that a load balancer has lost, by the way in which it notices that. */
function lostBackends(
  before: Situation,
  now: Situation,
  balancer: LoadBalancer,
): ReadonlyMap<FailureDetection, readonly string[]> {
  const lost = new Map<FailureDetection, readonly string[]>();
  for (const { component, link } of controlPlaneBackendsOf(now.index, balancer.id)) {
    const isBackendReachable = (situation: Situation): boolean =>
      situation.linkUp(link.id) &&
      situation.canReach(balancer.id, component.id) &&
      situation.hostUp(component.host);
    if (!isBackendReachable(before) || !before.isUsable(component.id)) continue;
    const notice = detectionOf(now, balancer, component.id, isBackendReachable(now));
    if (notice !== undefined) lost.set(notice, [...(lost.get(notice) ?? []), component.id]);
  }
  return lost;
}

/**
 * Returns how `balancer` detects the failure of `master`. Undefined if there is nothing to detect:
 * the master still passes the check, or it refuses connections and NGINX tries the next one
 * immediately.
 */
function detectionOf(
  now: Situation,
  balancer: LoadBalancer,
  master: string,
  isThere: boolean,
): FailureDetection | undefined {
  // keepalived without a proxy has no backend to remove. The VIP moves instead.
  if (balancer.software === 'none') return undefined;
  if (balancer.software === 'lvs')
    return isThere && now.passesHealthCheck(balancer, master) ? undefined : 'lvs';
  if (!isThere) return balancer.software === 'haproxy' ? 'silent' : 'passive';
  if (balancer.software !== 'haproxy') return undefined;
  return now.passesHealthCheck(balancer, master) ? undefined : 'refused';
}

function timerValuesOf(
  notice: FailureDetection,
  pace: CheckPace,
): Readonly<Record<string, number>> {
  if (notice === 'passive') {
    const { connect, maxFails: fails, failTimeout: pause } = nginxTimers;
    return { connect, fails, pause };
  }
  const { fall, interval, fast, connect } = pace;
  return { fall, interval, fast, connect };
}

const controllerProcesses = [
  ['kube-controller-manager', 'controllerManager', 'controllerManagerOptions'],
  ['kube-scheduler', 'scheduler', 'schedulerOptions'],
] as const;

function controllerTakeovers(before: Situation, now: Situation, side: SideState): Interruption[] {
  const takeovers = new Map<
    string,
    { masters: readonly string[]; processes: string[]; lease: LeaseTimers }
  >();
  for (const [process, name, options] of controllerProcesses) {
    if (!side.controllers[name]) continue;
    const masters = now.index.controlPlanes.flatMap(({ id }) =>
      isControllerWorking(before, id, process) && !isControllerWorking(now, id, process)
        ? [id]
        : [],
    );
    if (masters.length === 0) continue;
    const lease = controllerLeaseOf(now.index.topology.cluster[options]);
    const key = [...masters, JSON.stringify(lease)].join(' ');
    const known = takeovers.get(key) ?? { masters, processes: [], lease };
    known.processes.push(process);
    takeovers.set(key, known);
  }
  return [...takeovers.values()].map(({ masters, processes, lease }) => ({
    what: message(texts.controllers, {
      masters: nameListMessage(now.index, masters),
      processes,
      duration: lease.duration,
    }),
    takes: leaseTakeoverTime(lease),
    affects: 'controllers',
  }));
}

function isControllerWorking(situation: Situation, master: string, process: string): boolean {
  const component = situation.index.components.get(master);
  const cluster =
    component?.kind === 'control-plane'
      ? installedEtcdAccess(situation.index, component)?.cluster.id
      : undefined;
  const isFull = situation.sides.some(({ outOfSpace }) => outOfSpace.includes(cluster ?? ''));
  return situation.isUsable(master) && situation.isRunning(master, process) && !isFull;
}
