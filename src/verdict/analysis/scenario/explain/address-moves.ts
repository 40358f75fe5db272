import { partId } from '../../../../design/model/ids.ts';
import { installerOf } from '../../../../design/model/control-plane/installer.ts';
import { isDisabledByFault } from '../../../conditions/stops.ts';
import { localizedTexts, message, type Message } from '../../../../design/model/message.ts';
import {
  k0sVipTimers,
  kubeVipLeaseOf,
  longestElectionTimeout,
  talosVipSession,
  vrrpCheckTimers,
  vrrpTimers,
} from '../../../../design/model/default-timers.ts';
import { hasProxy } from '../../../../design/model/load-balancing/load-balancer-settings.ts';
import type { VipEndpoint } from '../../../../design/model/topology.ts';
import {
  preemptDelaySeconds,
  vrrpSettings,
} from '../../../../design/model/load-balancing/vrrp-settings.ts';
import {
  takeoverTimeAfterFailedCheck,
  vipStartupTime,
  takeoverTimeAfterSilence,
  skewTime,
  vipPreemptionTime,
} from '../../../../design/model/load-balancing/vrrp-takeover-times.ts';
import type { AddressMove, Duration } from '../scenario-report.ts';
import type { SideState } from '../../verdict.ts';
import { checkPaceOf, failureDetectionTime } from './backend-notice.ts';
import { arpDelay, kubeVipTakeoverTime } from './lease.ts';
import { roundForSentence, nameMessage } from './names.ts';
import type { Situation } from './situation.ts';
import { isRunningCluster } from '../../../../design/model/provenance/running-cluster.ts';

const texts = localizedTexts({
  silent:
    '{to} receives no advertisements for up to 3 × advert_int {advert} s + skew {skew} s (skew = (256 − priority {priority}) / 256 × advert_int)',
  check:
    'The check on {from} fails {fall} {fall|time|times}, {interval} s apart. {to} then takes over after a skew of {skew} s (skew = (256 − priority {priority}) / 256 × advert_int {advert} s)',
  weighed:
    'The check on {from} fails {fall} {fall|time|times}, {interval} s apart, which lowers its priority. {to} preempts after 3 × advert_int {advert} s + skew {skew} s',
  weighedDelay:
    'The check on {from} fails {fall} {fall|time|times}, {interval} s apart, which lowers its priority. {to} preempts after preempt_delay {delay} s and 3 × advert_int {advert} s + skew {skew} s',
  noBackend:
    'HAProxy on {from} can no longer reach any master ({falls} failed {falls|check|checks}). The keepalived check on that host then fails {fall} {fall|time|times}, {interval} s apart, and {to} takes over',
  stuck:
    'keepalived on {from} is not configured to release the VIP in this case. Clients cannot reach {to} until you move the VIP manually',
  back: '{to} has recovered and preempts after {rise} successful {rise|check|checks}, {interval} s apart, plus 3 × advert_int {advert} s + skew {skew} s',
  backDelay:
    '{to} has recovered and preempts after {rise} successful {rise|check|checks}, {interval} s apart, plus preempt_delay {delay} s and 3 × advert_int {advert} s + skew {skew} s',
  unchecked:
    '{to} takes the VIP after receiving no advertisements for 3 × advert_int {advert} s + skew {skew} s',
  first:
    'On startup, {to} takes the VIP after {rise} successful {rise|check|checks}, {interval} s apart, plus 3 × advert_int {advert} s + skew {skew} s without receiving an advertisement',
  healed:
    '{from} releases the VIP when it receives the next advertisement from {to} (advert_int {advert} s). The host that keeps the VIP re-announces it every {refresh} s',
  nobody:
    'Clients here cannot reach a working load balancer that holds the VIP, or more than one host holds it',
  lease:
    'The lease held by {from} expires after {duration} s. The other masters retry about every {retry} s, and the new holder announces the VIP within {arpDelay} s',
  leaseAssumed:
    'The lease held by {from} is assumed to expire after {duration} s, because the import does not read the kube-vip timers',
  leaseFirst:
    'The lease can be acquired once the API accepts writes. Masters retry about every {retry} s',
  leaseLost: 'Clients here cannot reach any master that can renew the kube-vip lease',
  session:
    'Unless the previous holder releases the VIP, Talos waits {seconds} s for that master’s etcd session to expire',
  noMaster: 'Clients here cannot reach a working master through the VIP',
  k0s: 'By default, k0s’s keepalived on {to} takes over the VIP after at most 3 × advert_int {advert} s + skew {skew} s',
});

/**
 * Returns the VIPs that have moved or become unavailable for the clients on `side`, with duration
 * and reason.
 */
export function vipFailovers(before: Situation, now: Situation, side: SideState): AddressMove[] {
  return now.vipHolderChanges(before, side).flatMap((change): AddressMove[] => {
    const { endpoint, from, stays } = change;
    if (stays) return [];
    // Treat the VIP as lost if its new holder cannot serve it, for example because that host is in
    // another subnet.
    const isLost =
      change.to !== null && isDisabledByFault(now.index, partId(endpoint.id, change.to));
    const to = isLost ? null : change.to;
    if (to === from) return [];
    const { takes, why } =
      endpoint.kind === 'vip'
        ? vrrpMoveTiming(before, now, endpoint, from, to)
        : mastersVipMoveTiming(now, from, to);
    const move = { endpoint: endpoint.id, from, to, takes, why };
    const isKept =
      from !== null && now.sides.some((each) => now.holderOf(each, endpoint.id) === from);
    return [isKept && to !== null ? { ...move, isHeldByBoth: true } : move];
  });
}

/** Returns the VIPs that stay where they are, but would have another holder after a fresh start. */
export function vipsKeptByHolder(
  now: Situation,
  side: SideState,
): readonly { readonly endpoint: string; readonly holder: string }[] {
  return side.vipHolders.flatMap(({ endpoint, holder: fresh }) => {
    const holder = now.holderOf(side, endpoint);
    return holder === null || holder === fresh ? [] : [{ endpoint, holder }];
  });
}

interface Timing {
  readonly takes: Duration | null;
  readonly why: Message;
}

function vrrpMoveTiming(
  before: Situation,
  now: Situation,
  vip: VipEndpoint,
  from: string | null,
  to: string | null,
): Timing {
  const component = to === null ? undefined : now.index.components.get(to);
  if (to === null || component?.kind !== 'load-balancer') {
    return { takes: null, why: message(texts.nobody) };
  }
  const settings = vrrpSettings(vip);
  const { advertInterval: advert, checkInterval: interval, checkFall: fall } = settings;
  const { rise } = vrrpCheckTimers;
  const { priority } = component;
  const delay = preemptDelaySeconds(settings);
  const names = {
    to: nameMessage(now.index, to),
    ...(from && { from: nameMessage(now.index, from) }),
  };
  const skew = roundForSentence(skewTime(settings, priority));
  const figures = { advert, priority, skew, interval, fall, rise, delay };
  const isChecked = settings.check !== 'none';
  if (from === null) {
    const why = message(isChecked ? texts.first : texts.unchecked, { ...names, ...figures });
    return { takes: vipStartupTime(settings, priority), why };
  }
  if (now.mayHoldVip(vip, from) && now.canReach(from, to)) {
    if (before.sides.some((state) => before.holderOf(state, vip.id) === to)) {
      const { garpRefresh: refresh } = vrrpTimers;
      const why = message(texts.healed, { ...names, advert, refresh });
      return { takes: { min: 0, max: advert + refresh }, why };
    }
    const text = delay > 0 ? texts.backDelay : texts.back;
    const why = message(isChecked ? text : texts.unchecked, { ...names, ...figures });
    return { takes: vipPreemptionTime(settings, priority), why };
  }
  if (!now.isRunning(from, 'keepalived') || !now.canReach(from, to)) {
    return {
      takes: takeoverTimeAfterSilence(settings, priority),
      why: message(texts.silent, { ...names, ...figures }),
    };
  }
  const holder = now.index.components.get(from);
  const held = holder?.kind === 'load-balancer' ? holder.priority : priority;
  const isBlind = isDisabledByFault(now.index, partId(vip.id, 'check'));
  const takes = isBlind ? undefined : takeoverTimeAfterFailedCheck(settings, held, priority);
  if (takes === undefined) return { takes: null, why: message(texts.stuck, names) };
  if (holder?.kind === 'load-balancer' && hasProxy(holder) && now.isRunning(from, 'proxy')) {
    const pace = checkPaceOf(now.index.topology, holder);
    // Time until HAProxy detects the failed masters: shortest if they refuse connections, longest
    // if they do not respond.
    const [min, max] = [
      failureDetectionTime('refused', pace).min,
      failureDetectionTime('silent', pace).max,
    ];
    return {
      takes: { min: min + takes.min, max: max + takes.max },
      why: message(texts.noBackend, { ...names, ...figures, falls: pace.fall }),
    };
  }
  const weighed = delay > 0 ? texts.weighedDelay : texts.weighed;
  return {
    takes,
    why: message(settings.checkWeight === 0 ? texts.check : weighed, { ...names, ...figures }),
  };
}

function mastersVipMoveTiming(now: Situation, from: string | null, to: string | null): Timing {
  const { topology } = now.index;
  const { vip } = installerOf(topology.cluster);
  const lease = kubeVipLeaseOf(topology);
  const { duration, retryPeriod: retry } = lease;
  if (to === null) {
    const hasLease = vip === undefined;
    return { takes: null, why: message(hasLease ? texts.leaseLost : texts.noMaster) };
  }
  if (vip === 'vrrp') {
    const { advertInterval: advert, priority } = k0sVipTimers;
    const skew = skewTime(k0sVipTimers, priority);
    const data = { to: nameMessage(now.index, to), advert, skew: roundForSentence(skew) };
    return { takes: { min: 0, max: 3 * advert + skew }, why: message(texts.k0s, data) };
  }
  if (vip === 'etcd') {
    // Add three etcd election timeouts: up to two for an election, and one by which the new leader
    // extends each session that it restarts.
    const max = talosVipSession + 3 * longestElectionTimeout(topology);
    return { takes: { min: 0, max }, why: message(texts.session, { seconds: talosVipSession }) };
  }
  const takes = kubeVipTakeoverTime(lease, from !== null);
  if (from === null) return { takes, why: message(texts.leaseFirst, { retry }) };
  const text = isRunningCluster(topology) ? texts.leaseAssumed : texts.lease;
  return {
    takes,
    why: message(text, { from: nameMessage(now.index, from), duration, retry, arpDelay }),
  };
}
