import { clusterPartOf } from './cluster-part.ts';
import { memoizeWeak } from '../model/utils/memoize.ts';
import type { FailureDomain, FailureDomainKind, Host } from '../model/topology.ts';
import { findUnknownFact } from '../model/provenance/unknown-facts.ts';
import { apiComponents, domainsOfKind, hostsOf, outermostFirst } from './domains.ts';
import { domainChain, type TopologyIndex } from './topology-index.ts';

/**
 * A host that the API needs and that is in no location of `kind`, although the design has such
 * locations.
 */
export interface Unplaced {
  readonly host: Host;
  readonly kind: FailureDomainKind;
  /**
   * The element to move into a location of `kind`: the host, or the rack or hypervisor around it.
   */
  readonly whole: Host | FailureDomain;
}

/**
 * Lists each host once for every kind of location that it is not assigned to, outermost kind first.
 */
export const unplacedHosts = memoizeWeak((index: TopologyIndex): readonly Unplaced[] => {
  const kinds = outermostFirst.filter(
    (kind) => domainsOfKind(clusterPartOf(index), kind).length > 0,
  );
  // Skip load balancers that an import only assumed. The user is first asked whether they exist.
  const real = apiComponents(index).filter(
    ({ id }) => !findUnknownFact(index.topology, 'invented', id),
  );
  const hasOneRegion = regionOfAllZones(index) !== undefined;
  return hostsOf(index, real).flatMap((host) => {
    const chain = domainChain(index, host.failureDomain);
    return kinds.flatMap((kind): Unplaced[] => {
      if (chain.some((each) => each.kind === kind)) return [];
      if (kind === 'hypervisor' && host.ownMachine === true) return [];
      if (kind === 'region' && hasOneRegion) return [];
      const inner = outermostFirst.slice(outermostFirst.indexOf(kind));
      return [{ host, kind, whole: chain.findLast((each) => inner.includes(each.kind)) ?? host }];
    });
  });
});

export function hostsLackingLocation(
  index: TopologyIndex,
  kind: FailureDomainKind,
): readonly Host[] {
  return unplacedHosts(index).flatMap((each) => (each.kind === kind ? [each.host] : []));
}

/** The only region, if it has every zone. A host whose zone is unknown counts as inside it. */
export function regionOfAllZones(design: TopologyIndex): FailureDomain | undefined {
  const index = clusterPartOf(design);
  const [region, another] = domainsOfKind(index, 'region');
  const zones = domainsOfKind(index, 'zone');
  const hasAll = zones.length > 0 && zones.every(({ parent }) => parent === region?.id);
  return another === undefined && hasAll ? region : undefined;
}
