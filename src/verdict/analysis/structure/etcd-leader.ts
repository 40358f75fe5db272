/**
 * What etcd and kube-apiserver do if some hosts cannot reach each other, but all reach a third.
 * The lab measures both rules.
 */
import type { TopologyIndex } from '../../../design/graph/topology-index.ts';
import type { Scenario } from '../verdict.ts';
import { placesAround } from './lines.ts';

/**
 * The voter that leads, if any. A leader stays while it reaches a majority, even if another voter
 * reaches more, because the voters that still hear it refuse an election. It can be anywhere when a
 * link is cut, so the scenario says where: in `leaderIn`, or else in the first location that its cuts
 * name and where a leader can stay.
 */
export function leaderAmong<Voter extends { readonly host: string }>(
  index: TopologyIndex,
  { leaderIn, cuts = [] }: Scenario,
  /** The running voters that reach a majority, in member order. */
  able: readonly Voter[],
): Voter | undefined {
  const around = able.map(({ host }) => placesAround(index, host));
  for (const place of [leaderIn ?? [], ...cuts].flat()) {
    const at = around.findIndex((places) => places.has(place));
    if (at >= 0) return able[at];
  }
  return able[0];
}

/**
 * What members without a leader cost a master. kube-apiserver takes turns among all members that it
 * reaches, and its requests to those without a leader fail. If most do, so does its `/readyz`.
 * The share is an upper bound: with one such member, the lab saw fewer requests fail.
 */
export function costOfLeaderless(
  reached: number,
  leaderless: number,
): { readonly isReady: boolean; readonly failingShare: number } {
  const failingShare = leaderless === 0 ? 0 : leaderless / reached;
  return { isReady: failingShare <= 0.5, failingShare };
}

/**
 * Seconds until clients have left a master that is no longer ready for this reason. Requests to it
 * hang first, and only then do its `/readyz` and the health checks fail. Measured with the default
 * timers: up to 17 s.
 */
export const leaderlessDelay = 20;
