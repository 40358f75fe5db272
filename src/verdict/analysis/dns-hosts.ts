/** Finds the single failure that takes down every DNS server of a design. */
import { domainsNeededBy } from '../../design/graph/lost-with.ts';
import type { TopologyIndex } from '../../design/graph/topology-index.ts';
import type { FailureDomain, Host } from '../../design/model/topology.ts';
import { lostServices, servicesOf } from '../../design/services/services.ts';
import { evaluateScenario } from './evaluate.ts';

/** The hosts that run DNS. Empty if a server is external, because no failure takes that down. */
export function hostsOfAllDns(index: TopologyIndex): Host[] {
  const services = servicesOf(index).filter(({ kind }) => kind === 'dns');
  const canBeLost = new Set(lostServices(index, () => false));
  const areAllOnHosts = services.every((each) => canBeLost.has(each));
  return areAllOnHosts ? [...new Set(services.flatMap(({ hosts }) => hosts))] : [];
}

/**
 * The innermost location or storage whose loss takes down all {@link hostsOfAllDns}, but not the
 * API. Undefined if there are fewer than two such hosts.
 */
export function placeOfAllDns(index: TopologyIndex): FailureDomain | undefined {
  const [first = [], ...others] = hostsOfAllDns(index).map(({ failureDomain, storage }) =>
    domainsNeededBy(index, failureDomain, storage),
  );
  if (others.length === 0) return undefined;
  return [...first].find(
    (place) =>
      place.redundant !== true &&
      others.every((needed) => needed.has(place)) &&
      evaluateScenario(index, { failed: [place.id] })[0]?.api !== 'unavailable',
  );
}
