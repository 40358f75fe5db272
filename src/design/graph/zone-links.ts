/** This file tells which zones have links to each other, and which need them for etcd's quorum. */
import { isCloud, isLikelyInCloud } from '../model/network/environment.ts';
import type { FailureDomain, Topology } from '../model/topology.ts';
import { memoizeWeak } from '../model/utils/memoize.ts';
import { apiComponents, groupByDomain } from './domains.ts';
import type { TopologyIndex } from './topology-index.ts';

/**
 * The zones with a part of the API, if three or more have etcd members. None in a cloud, whose
 * provider connects its zones.
 */
export const linkedZonesOf = memoizeWeak((index: TopologyIndex): readonly FailureDomain[] => {
  if (isConnectedByProvider(index.topology)) return [];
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

function isConnectedByProvider({ cluster, endpoints }: Topology): boolean {
  return isCloud(cluster.environment) || endpoints.some(({ kind }) => kind === 'cloud-lb');
}

/** The ids of the two zones at the ends of a link. */
export type ZoneLink = readonly [string, string];

/** Each further zone adds as many links as there are zones. */
const mostLinkedZones = 5;

/**
 * The links between the first zones that have a part of the API, or in which the uplink of such a
 * zone ends. A zone with a single uplink has only that link. None in a cloud, whose provider routes
 * around a cut.
 */
export function zoneLinksOf(index: TopologyIndex): readonly ZoneLink[] {
  const { topology } = index;
  if (isConnectedByProvider(topology) || isLikelyInCloud(topology)) return [];
  const used = new Set(
    groupByDomain(index, apiComponents(index), 'zone').groups.map(({ domain }) => domain.id),
  );
  for (const id of used) used.add(index.domains.get(id)?.through ?? id);
  const zones = topology.failureDomains
    .filter(({ id, kind }) => kind === 'zone' && used.has(id))
    .slice(0, mostLinkedZones);
  const areLinked = (a: FailureDomain, b: FailureDomain): boolean =>
    a.through === b.id || b.through === a.id || (a.through ?? b.through) === undefined;
  return zones.flatMap((a, at) =>
    zones.slice(at + 1).flatMap((b): ZoneLink[] => (areLinked(a, b) ? [[a.id, b.id]] : [])),
  );
}
