import type { TopologyIndex } from '../design/graph/topology-index.ts';
import { acceptedElements } from '../design/model/requirements/waivers.ts';
import type { FailureDomain } from '../design/model/topology.ts';

/** The failure domains whose loss has an acceptance, whether or not it is in force. */
export function acceptedDomainsOf({ topology, domains }: TopologyIndex): FailureDomain[] {
  return acceptedElements(topology.checks.waivers).flatMap((id) => domains.get(id) ?? []);
}

/** Whether `after` has a new location of a kind of which `before` accepts a loss. */
export function addsAcceptedKind(before: TopologyIndex, after: TopologyIndex): boolean {
  const kinds = acceptedDomainsOf(before).map(({ kind }) => kind);
  return after.topology.failureDomains.some(
    ({ id, kind }) => !before.domains.has(id) && kinds.includes(kind),
  );
}
