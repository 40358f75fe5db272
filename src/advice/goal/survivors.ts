import { hasGap } from '../../design/site/installer-gaps.ts';
import { installerOf, isDistribution } from '../../design/model/control-plane/installer.ts';
import { manyNodes } from '../../design/model/control-plane/etcd-settings.ts';
import { quorumSize } from '../../design/graph/quorum.ts';
import { haveCloudZoneNames, isCloud, providerIn } from '../../design/model/network/environment.ts';
import type { Survival } from '../../design/model/requirements/survival-goal.ts';
import { mayShareNetwork, type Goal, type GoalZone } from './goal.ts';
import {
  hasBalancerHosts,
  hostTotal,
  sum,
  type GoalFront,
  type GoalLayout,
  type HostCounts,
} from './layout.ts';
import { enoughHostsRemain } from './survival.ts';

/**
 * The etcd sizes to try. etcd's FAQ advises at most seven, and an even size tolerates no more than
 * the odd one below it.
 */
const voterCounts = [1, 3, 5, 7];
/**
 * The largest etcd size to propose, unless it misses the goal. etcd's FAQ says that five are
 * usually enough.
 */
const usualVoters = 5;

export interface Survivor {
  readonly size: HostCounts;
  readonly layout: GoalLayout;
}

/**
 * Yields the best layout of each combination of host counts that survives the goal's failures.
 * Fewest hosts first, then the simplest. Seven voters only if fewer are not enough.
 */
export function* survivingLayouts(goal: Goal): Generator<Survivor> {
  let isEnough = false;
  for (const size of candidateHostCounts(goal)) {
    const isUsual = Math.max(size.masters, size.etcd) <= usualVoters;
    const layout = isUsual || !isEnough ? distributeOverZones(goal, size) : undefined;
    if (layout === undefined) continue;
    isEnough ||= isUsual;
    yield { size, layout };
  }
}

/**
 * Returns the candidate host counts by role and kind of load balancing, within the goal's limits,
 * smallest first.
 */
export function candidateHostCounts(goal: Goal): readonly HostCounts[] {
  const sizes = voterCounts.flatMap((voters) =>
    balancingKindsFor(goal, voters).flatMap((front) =>
      (hasBalancerHosts(front) ? [2, 3, 4] : [0]).flatMap((balancers): HostCounts[] => [
        { front, masters: voters, etcd: 0, balancers },
        // With external etcd, masters need no quorum, so four are fine. Two would leave no
        // redundancy during an upgrade.
        ...(goal.nodes > manyNodes && voters > 1
          ? [3, 4, 5].map((masters) => ({ front, masters, etcd: voters, balancers }))
          : []),
      ]),
    ),
  );
  const { isSealed = false, hasEtcdServers = !isDistribution(goal.installer) } = installerOf(goal);
  return sizes
    .filter(
      ({ front, etcd }) => (etcd === 0 || hasEtcdServers) && !(isSealed && front === 'on-masters'),
    )
    .filter(({ front }) => !(front === 'kube-vip' && hasGap(goal, 'kubeVip')))
    .filter(({ front }) => !(front.startsWith('dns') && hasGap(goal, 'dns')))
    .filter((size) => hostTotal(size) <= goal.mostHosts)
    .sort((a, b) => hostTotal(a) - hostTotal(b));
}

/**
 * Whether designs for this goal can use the cloud's load balancer. Not across regions, because the
 * exported one is regional and fails with its region.
 */
export function hasCloudBalancer({ environment, kind, zones, ownBalancer }: Goal): boolean {
  const isLikely = isCloud(environment) || (kind === 'zone' && haveCloudZoneNames(zones));
  const isWanted = providerIn(environment).blocksVip || (isLikely && !ownBalancer);
  return isWanted && (kind !== 'region' || zones.length === 1);
}

/** Returns the kinds of load balancing to try for this goal, simplest first. */
function balancingKindsFor(goal: Goal, masters: number): readonly GoalFront[] {
  if (masters === 1) return ['direct'];
  if (goal.ownBalancer) return ['outside'];
  if (!hasCloudBalancer(goal)) return nonCloudBalancingKinds(goal);
  // Offer only the cloud's load balancer, unless a VIP may work there too.
  const others = providerIn(goal.environment).blocksVip ? [] : nonCloudBalancingKinds(goal);
  return [...new Set(['outside' as const, ...others])];
}

function nonCloudBalancingKinds(goal: Goal): readonly GoalFront[] {
  const { zones, nodes } = goal;
  // Without a shared network a VIP cannot move between zones, so offer only kinds without a VIP.
  if (!mayShareNetwork(goal) && zones.length > 1)
    return ['node-proxy', 'outside', 'dns-checked', 'dns'];
  // Omit kube-vip for large clusters, because it sends all requests to one master.
  return nodes > manyNodes ? ['on-masters', 'own-hosts'] : ['kube-vip', 'on-masters', 'own-hosts'];
}

/**
 * Distributes the hosts of `size` over the zones as evenly as possible, so that the goal's failures
 * are survived. Prefers a layout that survives one more zone, which costs no host. Undefined if
 * there is none.
 */
export function distributeOverZones(
  { zones, survive }: Goal,
  size: HostCounts,
): GoalLayout | undefined {
  return (
    mostEvenLayout(zones, { ...survive, zones: survive.zones + 1 }, size) ??
    mostEvenLayout(zones, survive, size)
  );
}

/**
 * Returns the most even layout that survives `survive`, or undefined. The search is exhaustive,
 * except for layouts that only swap equivalent zones.
 */
function mostEvenLayout(
  zones: readonly GoalZone[],
  survive: Survival,
  size: HostCounts,
): GoalLayout | undefined {
  const { front } = size;
  const room = zones.map((zone) => zone.room);
  const majority = quorumSize(size.etcd || size.masters);
  for (const masters of distributionsOf(size.masters, room, [])) {
    if (!enoughHostsRemain(masters, size.etcd === 0 ? majority : 1, survive)) continue;
    for (const etcd of distributionsOf(size.etcd, room, [masters])) {
      if (size.etcd > 0 && !enoughHostsRemain(etcd, majority, survive)) continue;
      for (const balancers of distributionsOf(size.balancers, room, [masters, etcd])) {
        if (!hasBalancerHosts(front) || enoughHostsRemain(balancers, 1, survive))
          return { front, masters, etcd, balancers };
      }
    }
  }
  return undefined;
}

/**
 * Returns all distributions of `count` hosts over the zones, the most even first. `room` is each
 * zone's capacity, partly used by `others`. Among equivalent zones, counts never increase, which
 * avoids duplicates.
 */
function distributionsOf(
  count: number,
  room: readonly number[],
  others: readonly (readonly number[])[],
): readonly (readonly number[])[] {
  const free = room.map((n, at) => n - sum(others.map((counts) => counts[at]!)));
  const like = room.map((_, at) => [room, ...others].map((counts) => counts[at]).join());
  const equalBefore = like.map((key, at) => (at === 0 ? -1 : like.lastIndexOf(key, at - 1)));
  const distributeRest = (left: number, counts: readonly number[]): (readonly number[])[] => {
    const at = counts.length;
    if (at === room.length) return left === 0 ? [counts] : [];
    const most = Math.min(left, free[at]!, counts[equalBefore[at]!] ?? left);
    return Array.from({ length: most + 1 }, (_, n) =>
      distributeRest(left - n, [...counts, n]),
    ).flat();
  };
  const unevenness = (counts: readonly number[]): number => sum(counts.map((n) => n * n));
  return distributeRest(count, []).sort((a, b) => unevenness(a) - unevenness(b));
}
