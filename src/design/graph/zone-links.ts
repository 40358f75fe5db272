/** This file tells which zones must reach each other directly, so that etcd keeps quorum. */
import { isCloud } from '../model/network/environment.ts';
import type { FailureDomain } from '../model/topology.ts';
import { memoizeWeak } from '../model/utils/memoize.ts';
import { apiComponents, groupByDomain } from './domains.ts';
import type { TopologyIndex } from './topology-index.ts';

/**
 * The zones with a part of the API, if three or more have etcd members. None in a cloud, whose
 * provider connects its zones.
 */
export const linkedZonesOf = memoizeWeak((index: TopologyIndex): readonly FailureDomain[] => {
  const { cluster, endpoints } = index.topology;
  if (isCloud(cluster.environment) || endpoints.some(({ kind }) => kind === 'cloud-lb')) return [];
  if (groupByDomain(index, index.etcdMembers, 'zone').groups.length < 3) return [];
  const used = new Set(
    groupByDomain(index, apiComponents(index), 'zone').groups.map(({ domain }) => domain),
  );
  return index.topology.failureDomains.filter((each) => used.has(each));
});

/**
 * The {@link linkedZonesOf} a design that the analysis takes to have independent links: all but those
 * with a single uplink. The question, the verdict and Requirements all use this list.
 */
export function zonesThatNeedLinks(index: TopologyIndex): readonly FailureDomain[] {
  const zones = linkedZonesOf(index).filter(({ through }) => through === undefined);
  // Between two zones, there is no third one that could carry their traffic.
  return zones.length < 3 ? [] : zones;
}
