import { computeTolerance } from '../verdict/analysis/compute-tolerance.ts';
import type { ToleranceKind, Verdict } from '../verdict/analysis/verdict.ts';
import { applyCommand } from '../design/commands/apply.ts';
import { domainOfKind, indexTopology, type TopologyIndex } from '../design/graph/topology-index.ts';
import { failureDomainKinds } from '../design/model/schema/places.ts';
import type { FailureDomainKind } from '../design/model/topology.ts';

// Helpers to compare two designs without the failure domains that only one of them has. A host
// without a zone never fails with one, so the less detailed design would otherwise look better.

/**
 * Returns the kinds of failure domain that `a` and `b` fill in to a different extent, and whether
 * `b` is `worse` for it. It is if it leaves more hosts without such a domain, unless it has only
 * added them to a design that was not known to survive that loss.
 */
export function unevenlyAssignedKinds(
  a: TopologyIndex,
  b: TopologyIndex,
): ReadonlyMap<ToleranceKind, 'worse' | 'different'> {
  return new Map(
    failureDomainKinds.flatMap((kind) => {
      const [before, after] = [countPlacedHosts(a, kind), countPlacedHosts(b, kind)];
      if (before.unplaced === after.unplaced) return [];
      const survived = before.unplaced === 0 && computeTolerance(a).tolerates[kind]?.tolerated;
      const isWorse =
        after.unplaced > before.unplaced &&
        (survived || after.placed < before.placed) &&
        !endsFatalHost(computeTolerance(a), computeTolerance(b));
      return [[kind, isWorse ? 'worse' : 'different'] as const];
    }),
  );
}

/**
 * Whether `b` survives any one host, and `a` does not. `b` then survives no less in any way: if `a`
 * seems to survive a zone, its fatal host merely has none.
 */
export function endsFatalHost(a: Verdict, b: Verdict): boolean {
  return a.tolerates.host?.tolerated === 0 && (b.tolerates.host?.tolerated ?? 0) > 0;
}

/**
 * Counts the hosts with and without a location of `kind`, apart from workers. If none has one,
 * `unplaced` is infinite, so that two such designs count as even.
 */
function countPlacedHosts(index: TopologyIndex, kind: FailureDomainKind) {
  const hosts = index.topology.hosts.filter(({ id }) =>
    index.componentsOnHost.get(id)?.some((each) => each.kind !== 'worker'),
  );
  const placed = hosts.filter((host) => domainOfKind(index, host, kind) !== undefined).length;
  return { placed, unplaced: placed === 0 ? Infinity : hosts.length - placed };
}

/** The same design without locations of some kinds. Their hosts stay. */
export function withoutLocations(
  index: TopologyIndex,
  kinds: readonly ToleranceKind[],
): TopologyIndex {
  const { topology } = index;
  const ids = topology.failureDomains.flatMap(({ id, kind }) => (kinds.includes(kind) ? [id] : []));
  const result = applyCommand({ ...topology, layout: {} }, { type: 'remove', ids });
  return ids.length > 0 && result.ok ? indexTopology(result.topology) : index;
}
