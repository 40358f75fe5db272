import { vrrpCheckTimers } from '../default-timers.ts';
import { preemptDelaySeconds, type VrrpSettings } from './vrrp-settings.ts';

/** A range of durations in seconds. */
export interface TimeSpan {
  readonly min: number;
  readonly max: number;
}

/**
 * VRRP skew time in seconds: how much longer than three advertisement intervals a host of this
 * priority waits (RFC 9568, 6.1).
 */
export function skewTime(
  { advertInterval }: Pick<VrrpSettings, 'advertInterval'>,
  priority: number,
): number {
  return ((256 - Math.min(255, Math.max(1, priority))) / 256) * advertInterval;
}

/**
 * Time from the holder's failure until a host of this priority holds the VIP. The holder's last
 * advertisement may be up to one interval old.
 */
export function takeoverTimeAfterSilence(settings: VrrpSettings, priority: number): TimeSpan {
  const { advertInterval } = settings;
  const skew = skewTime(settings, priority);
  return { min: 2 * advertInterval + skew, max: 3 * advertInterval + skew };
}

/** Time from the start of the only load balancer until it holds the VIP. */
export function vipStartupTime(settings: VrrpSettings, priority: number): TimeSpan {
  const { advertInterval, checkInterval } = settings;
  const waits = 3 * advertInterval + skewTime(settings, priority);
  if (settings.check === 'none') return { min: waits, max: waits };
  const { rise } = vrrpCheckTimers;
  return { min: (rise - 1) * checkInterval + waits, max: rise * checkInterval + waits };
}

/** Time from a host's recovery until it has taken the VIP back, if it does so. */
export function vipPreemptionTime(settings: VrrpSettings, priority: number): TimeSpan {
  const { min, max } = vipStartupTime(settings, priority);
  const delay = preemptDelaySeconds(settings);
  return { min: min + delay, max: max + delay };
}

/** Whether the check tests the load balancer of its own host, and so detects its failure. */
export function checksLocalBalancer({ check }: VrrpSettings): boolean {
  return check === 'load-balancer' || check === 'backends';
}

/**
 * Whether a failed check lowers the holder's priority `from` below the next host's priority `to`.
 */
export function weightCoversPriorityGap(
  { checkWeight }: VrrpSettings,
  from: number,
  to: number,
): boolean {
  return Math.abs(checkWeight) > from - to;
}

/** Whether the check has a weight with which a failed holder can keep the VIP. */
export function weightCannotMoveVip(
  settings: VrrpSettings,
  priorities: readonly number[],
): boolean {
  const [highest, lowest] = [Math.max(...priorities), Math.min(...priorities)];
  const moves = settings.preempt && weightCoversPriorityGap(settings, highest, lowest);
  return settings.checkWeight !== 0 && !moves;
}

/**
 * Whether the holder keeps the VIP although its load balancer has failed. Only the two hosts with
 * the highest priority count.
 * @param priorities highest first
 */
export function keepsVipAfterFailure(
  settings: VrrpSettings,
  priorities: readonly number[],
): boolean {
  const [first, second] = priorities;
  if (first === undefined || second === undefined) return false;
  return takeoverTimeAfterFailedCheck(settings, first, second) === undefined;
}

/**
 * Time from the failure of the holder's load balancer until the next host holds the VIP. Undefined
 * if no check detects the failure or if a failed check does not move the VIP (measured: with
 * nopreempt, a weight leaves the VIP on the host with the failed load balancer).
 * @param from priority of the holder
 * @param to priority of the next host
 */
export function takeoverTimeAfterFailedCheck(
  settings: VrrpSettings,
  from: number,
  to: number,
): TimeSpan | undefined {
  if (!checksLocalBalancer(settings)) return undefined;
  const { checkInterval, checkFall, checkWeight } = settings;
  const noticed = { min: (checkFall - 1) * checkInterval, max: checkFall * checkInterval };
  if (checkWeight === 0) {
    const skew = skewTime(settings, to);
    return { min: noticed.min + skew, max: noticed.max + skew };
  }
  if (!settings.preempt || !weightCoversPriorityGap(settings, from, to)) return undefined;
  // The next host ignores the holder's lower-priority advertisements, so it waits as long as if the
  // holder were silent.
  const silence = takeoverTimeAfterSilence(settings, to);
  const delay = preemptDelaySeconds(settings);
  return { min: noticed.min + silence.min + delay, max: noticed.max + silence.max + delay };
}
