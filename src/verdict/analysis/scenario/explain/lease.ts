import type { LeaseTimers } from '../../../../design/model/default-timers.ts';
import type { Duration } from '../scenario-report.ts';

/**
 * `JitterFactor` of client-go's leader election: a candidate waits up to this many retry periods
 * longer.
 */
const jitter = 1.2;

/**
 * Returns the time from the failure of a lease holder until there is a new one. The last renewal
 * was up to one retry period before the failure, and candidates check the lease once per retry
 * period plus jitter.
 */
export function leaseTakeoverTime({ duration, retryPeriod }: LeaseTimers): Duration {
  return { min: duration - retryPeriod, max: duration + retryPeriod * (1 + jitter) };
}

/** Seconds until kube-vip first announces a VIP that it has taken. Source: its pkg/arp/arp.go. */
export const arpDelay = 3;

/**
 * Returns the time until clients reach a new holder of a kube-vip. If the lease `wasHeld`, a
 * candidate waits twice: it counts the lease from when it sees the last renewal.
 */
export function kubeVipTakeoverTime(lease: LeaseTimers, wasHeld: boolean): Duration {
  const { min, max } = wasHeld ? leaseTakeoverTime(lease) : { min: 0, max: 0 };
  return { min, max: max + lease.retryPeriod * (1 + jitter) + arpDelay };
}
