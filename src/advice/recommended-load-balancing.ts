import { type FrontKind, suitableBalancingKinds } from '../design/commands/layers/front.ts';
import { lacksLoadBalancing } from '../design/graph/sketch.ts';
import type { TopologyIndex } from '../design/graph/topology-index.ts';
import { isLikelyInCloud } from '../design/model/network/environment.ts';
import { bestRepair } from './advise.ts';
import { needsOtherLoadBalancing } from './moves.ts';
import { judge } from '../verdict/judge/judge.ts';

/**
 * Returns the kind of load balancing to recommend: that of the best repair, otherwise the first
 * kind that fits. Undefined if the present load balancing can stay.
 */
export function recommendedLoadBalancing(index: TopologyIndex): FrontKind | undefined {
  const repair = bestRepair(index);
  const isNeeded =
    lacksLoadBalancing(index) ||
    needsOtherLoadBalancing(index) ||
    (repair === undefined && hasUnconfirmedCloudVip(index));
  return repair?.front ?? (isNeeded ? suitableBalancingKinds(index)[0] : undefined);
}

/**
 * Whether the design is probably in a cloud, and it is still an open question whether its VIP can
 * move between hosts.
 */
function hasUnconfirmedCloudVip(index: TopologyIndex): boolean {
  return (
    isLikelyInCloud(index.topology) &&
    judge(index).facts.some(({ fact }) => fact === 'movable-address' || fact === 'subnet')
  );
}
