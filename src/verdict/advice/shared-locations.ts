import type { ToleranceKind } from '../analysis/verdict.ts';
import { applyCommand } from '../../design/commands/apply.ts';
import {
  domainOfKind,
  indexTopology,
  type TopologyIndex,
} from '../../design/graph/topology-index.ts';
import { failureDomainKinds } from '../../design/model/schema/places.ts';

// Helpers to compare two designs without the failure domains that only one of them has. A host
// without a zone never fails with one, so the less detailed design would otherwise look better.

/**
 * Returns the kinds of failure domain that `a` and `b` fill in to a different extent. `zone` →
 * `fewer` means that `b` leaves more hosts without a zone. Workers are ignored.
 */
export function unevenlyAssignedKinds(
  a: TopologyIndex,
  b: TopologyIndex,
): ReadonlyMap<ToleranceKind, 'fewer' | 'more'> {
  return new Map(
    failureDomainKinds.flatMap((kind) => {
      const [before, after] = [a, b].map((index) => {
        const hosts = index.topology.hosts.filter(({ id }) =>
          index.componentsOnHost.get(id)?.some((each) => each.kind !== 'worker'),
        );
        const unplaced = hosts.filter(
          (host) => domainOfKind(index, host, kind) === undefined,
        ).length;
        return unplaced === hosts.length ? Infinity : unplaced;
      });
      return before === after
        ? []
        : [[kind, (after ?? 0) > (before ?? 0) ? 'fewer' : 'more'] as const];
    }),
  );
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
