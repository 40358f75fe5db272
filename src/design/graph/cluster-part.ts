/** Tells the cluster from the hosts and locations that are in a design only for their services. */
import { endpointLocationIds } from '../model/load-balancing/outside-balancer.ts';
import type { Host } from '../model/topology.ts';
import { memoizeWeak } from '../model/utils/memoize.ts';
import { domainsNeededBy } from './lost-with.ts';
import { indexTopology, type TopologyIndex } from './topology-index.ts';

/** Whether a host runs a service and has no role in the cluster. */
export function isServiceHost(index: TopologyIndex, { id, services }: Host): boolean {
  return (services?.length ?? 0) > 0 && !index.componentsOnHost.has(id);
}

/**
 * The design without its service hosts, and without the locations that only they need. Read it to
 * count hosts or locations, but never to build an edit, which could reuse their ids and addresses.
 */
export const clusterPartOf = memoizeWeak((index: TopologyIndex): TopologyIndex => {
  const { topology } = index;
  const around = topology.hosts.filter((host) => isServiceHost(index, host));
  if (around.length === 0) return index;
  const hosts = topology.hosts.filter((host) => !isServiceHost(index, host));
  const placesOf = (some: readonly Host[]): (string | undefined)[] =>
    some.flatMap(({ failureDomain, storage }) => [failureDomain, storage]);
  const ofServices = domainsNeededBy(index, ...placesOf(around));
  const others = topology.failureDomains.flatMap((each) => (ofServices.has(each) ? [] : each.id));
  const ofEndpoints = topology.endpoints.flatMap((each) => endpointLocationIds(each));
  const kept = domainsNeededBy(index, ...placesOf(hosts), ...ofEndpoints, ...others);
  const failureDomains = topology.failureDomains.filter((each) => kept.has(each));
  return indexTopology({ ...topology, hosts, failureDomains });
});
