import { backendsOf } from '../../../../design/graph/topology-index.ts';
import {
  isHealthCheckedDns,
  dnsChecksReadyz,
  openConnectionWait,
  timeToLiveOf,
  dnsFallbackSeconds,
} from '../../../../design/model/load-balancing/dns-settings.ts';
import { localizedTexts, message, type Message } from '../../../../design/model/message.ts';
import {
  dnsCheckTimers,
  haproxyTimers,
  kubernetesTimers,
} from '../../../../design/model/default-timers.ts';
import type { DnsEndpoint } from '../../../../design/model/topology.ts';
import type { SideState } from '../../verdict.ts';
import type { Interruption } from '../scenario-report.ts';
import { nameMessage, nameListMessage } from './names.ts';
import type { Situation } from './situation.ts';
import { apiEndpointOf } from '../../../../design/graph/endpoint-target.ts';

const texts = localizedTexts({
  silent:
    'kubectl and the kubelet close open connections to {names} after {open} s. A new connection waits up to {wait} s, then tries another {endpoint} address. Other clients may behave differently',
  removed:
    'The health checks for {endpoint} remove {names} within {checks} s, and resolvers cache the old record for {ttl} s. Until then, new connections to a failed address do not succeed',
  restarted:
    'DNS health checks do not close existing connections. Connections to {names} keep failing until the liveness probe restarts kube-apiserver',
  stays: '{endpoint} still points to {names}, so each new connection can wait up to {wait} s.',
  leaves:
    'Within {seconds} s, {endpoint} stops pointing to {names}, and new connections no longer have to wait.',
  notReady:
    'Nodes that were connected to {names} may briefly become NotReady until their kubelets reconnect.',
  unready:
    'Requests to {names} fail. Clients that use {endpoint} do not try another address, because they can still connect.',
});

/**
 * Seconds until DNS health checks remove a failed address, including the timeout of the last check.
 */
const checks = dnsCheckTimers.interval * dnsCheckTimers.fall + haproxyTimers.check;

/**
 * IDs of the targets of a DNS name, by state: `unready` accepts connections but fails requests, and
 * `silent` times out. A target that refuses connections causes no delay and is omitted.
 */
type Targets = Record<'serving' | 'unready' | 'silent', string[]>;

function targetsByState(now: Situation, side: SideState, name: DnsEndpoint): Targets {
  const targets: Targets = { serving: [], unready: [], silent: [] };
  for (const { component, link } of backendsOf(now.index, name.id)) {
    const { id, host, kind } = component;
    if (!now.linkUp(link.id) || !now.hostUp(host) || !now.sideReaches(side, id))
      targets.silent.push(id);
    else if (now.isUsable(id) || side.servingLoadBalancers.includes(id)) targets.serving.push(id);
    else if (now.isRunning(id, kind === 'control-plane' ? 'kube-apiserver' : 'proxy'))
      targets.unready.push(id);
  }
  return targets;
}

function connectDelayOf({ serving, unready, silent }: Targets): number {
  return dnsFallbackSeconds(silent.length, silent.length + serving.length + unready.length);
}

function workingDnsEndpoints({ index }: Situation, side: SideState): DnsEndpoint[] {
  return index.topology.endpoints
    .filter((each) => each.kind === 'dns')
    .filter(({ id }) => side.servingEndpoints.includes(id));
}

/** How long the clients of a DNS name need to get to another of its addresses. */
export function dnsFailoverDelays(
  before: Situation,
  now: Situation,
  side: SideState,
): Interruption[] {
  const { index } = now;
  return workingDnsEndpoints(now, side).flatMap((name) => {
    const served = before
      .statesOfHostsOn(side)
      .flatMap((each) => targetsByState(before, each, name).serving);
    const targets = targetsByState(now, side, name);
    const [wait, ttl, open] = [connectDelayOf(targets), timeToLiveOf(name), openConnectionWait];
    const data = { endpoint: nameMessage(index, name.id), wait, ttl, open, checks };
    const interruptionFor = (
      text: keyof typeof texts,
      ids: string[],
      max: number,
    ): Interruption[] => {
      const lost = ids.filter((id) => served.includes(id));
      const what = message(texts[text], { ...data, names: nameListMessage(index, lost) });
      return lost.length === 0 ? [] : [{ what, takes: { min: 0, max } }];
    };
    const removed = dnsChecksReadyz(index.topology.cluster, name) ? targets.unready : [];
    const masters = removed.filter((id) => index.components.get(id)?.kind === 'control-plane');
    const { livenessPeriod, livenessFailures } = kubernetesTimers;
    return [
      ...interruptionFor('silent', targets.silent, open + wait),
      ...interruptionFor('removed', removed, checks + ttl),
      ...interruptionFor('restarted', masters, livenessPeriod * livenessFailures),
    ];
  });
}

/** Describes the lasting effects of a DNS name's failed addresses, such as slow new connections. */
export function dnsConsequences(now: Situation, side: SideState): Message[] {
  const { index } = now;
  return workingDnsEndpoints(now, side).flatMap((name) => {
    const targets = targetsByState(now, side, name);
    const seconds = checks + timeToLiveOf(name);
    const data = { endpoint: nameMessage(index, name.id), wait: connectDelayOf(targets), seconds };
    const messageFor = (text: keyof typeof texts, ids: string[]): Message[] =>
      ids.length === 0
        ? []
        : [message(texts[text], { ...data, names: nameListMessage(index, ids) })];
    const isForNodes = name.id === apiEndpointOf(index)?.id;
    return [
      ...messageFor(
        'unready',
        dnsChecksReadyz(index.topology.cluster, name) ? [] : targets.unready,
      ),
      ...messageFor(isHealthCheckedDns(name) ? 'leaves' : 'stays', targets.silent),
      ...messageFor('notReady', isForNodes ? targets.silent : []),
    ];
  });
}
