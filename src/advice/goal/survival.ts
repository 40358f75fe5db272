import { quorumSize } from '../../design/graph/quorum.ts';
import type { Survival } from '../../design/model/requirements/survival-goal.ts';
import { hasBalancerHosts, sum, type GoalLayout } from './layout.ts';

/**
 * Whether at least `needs` hosts remain after the worst case of the given failures. `counts` has
 * the number of hosts in each zone.
 */
export function enoughHostsRemain(
  counts: readonly number[],
  needs: number,
  { hosts, zones, hostToo }: Survival,
): boolean {
  const fullestFirst = counts.toSorted((a, b) => b - a);
  const elsewhere = sum(fullestFirst.slice(zones));
  return sum(counts) - hosts >= needs && elsewhere - (hostToo ? 1 : 0) >= needs;
}

/**
 * Whether a layout survives the failures in `survive`. It only counts hosts, which gives the same
 * result as the exact analysis.
 */
export function layoutSurvives(
  { masters, etcd, balancers, front }: GoalLayout,
  survive: Survival,
): boolean {
  const voters = sum(etcd) > 0 ? etcd : masters;
  return (
    enoughHostsRemain(voters, quorumSize(sum(voters)), survive) &&
    enoughHostsRemain(masters, 1, survive) &&
    (!hasBalancerHosts(front) || enoughHostsRemain(balancers, 1, survive))
  );
}

/** Returns the largest numbers of host and zone failures that a layout survives. */
export function toleranceOfLayout(layout: GoalLayout): Survival {
  const maxFailures = (of: 'hosts' | 'zones'): number => {
    let n = 0;
    while (layoutSurvives(layout, { hosts: 0, zones: 0, hostToo: false, [of]: n + 1 })) n += 1;
    return n;
  };
  const zones = layout.masters.length === 1 ? 0 : maxFailures('zones');
  return {
    hosts: maxFailures('hosts'),
    zones,
    hostToo: zones > 0 && layoutSurvives(layout, { hosts: 0, zones: 1, hostToo: true }),
  };
}
