import { enclosingSiteOf } from '../../design/graph/device-cards.ts';
import { hostOf, type TopologyIndex } from '../../design/graph/topology-index.ts';
import { partId } from '../../design/model/ids.ts';
import type { ExternalLoadBalancer, FailureDomain } from '../../design/model/topology.ts';
import { nameList, type Condition } from './condition.ts';
import { devicesOf } from '../../design/model/devices.ts';
import { cidrContains, ipFamily } from '../../design/model/ip.ts';

/**
 * Returns the part ID `<id>:zones`. Listed in `stops`, it makes the analysis assume that all
 * devices of the load balancer share a zone.
 */
export function deviceZonesPartId({ id }: { readonly id: string }): string {
  return partId(id, 'zones');
}

export const externalBalancers = ({ topology }: TopologyIndex): readonly ExternalLoadBalancer[] =>
  topology.endpoints.filter((each) => each.kind === 'external-lb');

/** The zones of the devices whose location is known. Undefined for a location outside any zone. */
export function deviceZones(
  index: TopologyIndex,
  { devices }: ExternalLoadBalancer,
): readonly (FailureDomain | undefined)[] {
  return devices.flatMap(({ failureDomain: place }) =>
    place === undefined || !index.domains.has(place) ? [] : [enclosingSiteOf(index, place)],
  );
}

/** The zones of all masters, those with the most masters first. */
export function masterZones(index: TopologyIndex): readonly FailureDomain[] {
  const counts = new Map<FailureDomain, number>();
  for (const master of index.controlPlanes) {
    const host = hostOf(index, master);
    const zone = host && enclosingSiteOf(index, host.failureDomain);
    if (zone !== undefined) counts.set(zone, (counts.get(zone) ?? 0) + 1);
  }
  return [...counts].toSorted(([, a], [, b]) => b - a).map(([zone]) => zone);
}

/**
 * Reports an external load balancer with a single device, or whose devices are (or may be) in one
 * zone while the masters span several.
 */
export const devicesLackRedundancy: Condition<
  ExternalLoadBalancer,
  'single' | 'oneZone' | 'unknown'
> = (endpoint, { index }) => {
  const masters = masterZones(index);
  const places = deviceZones(index, endpoint);
  const isPlaced = places.length > 0 && places.length === endpoint.devices.length;
  const stops = isPlaced || masters.length < 2 ? [] : [deviceZonesPartId(endpoint)];
  if (endpoint.devices.length === 1 && index.controlPlanes.length > 1) {
    return { says: 'single', stops };
  }
  if (masters.length < 2) return false;
  const [zone, ...others] = new Set(places);
  if (others.length > 0) return false;
  if (!isPlaced) {
    const assumes = { fact: 'device-zones', element: endpoint.id } as const;
    return { says: 'unknown', assumes, stops };
  }
  if (zone === undefined) return false;
  return {
    says: 'oneZone',
    data: { zone: zone.name, zones: nameList(masters) },
    on: [endpoint, zone],
  };
};

/**
 * Reports an external load balancer whose address cannot, or may not, fail over to its devices in
 * another site.
 */
export const lacksSiteFailover: Condition<ExternalLoadBalancer, 'unknown' | 'stays' | 'address'> = (
  endpoint,
  { index },
) => {
  const placed = devicesOf(endpoint).flatMap(({ id, failureDomain }) => {
    const site = enclosingSiteOf(index, failureDomain);
    return site === undefined ? [] : [{ id, site }];
  });
  const home = placed[0]?.site;
  const stops = placed.filter(({ site }) => site !== home).map(({ id }) => id);
  if (home === undefined || stops.length === 0) return false;
  const { siteFailover, address } = endpoint;
  const data = { site: home.name, address };
  if (siteFailover === 'none') return { says: 'stays', data, stops };
  if (siteFailover === 'dns' && ipFamily(address) !== undefined)
    return { says: 'address', severity: 'error', data, stops };
  const isStretched = index.topology.network.hostSubnets.some(
    ({ cidr, stretched }) => stretched && cidrContains(cidr, address),
  );
  const assumes = { fact: 'site-failover', element: endpoint.id } as const;
  return siteFailover === undefined && !isStretched && { says: 'unknown', data, assumes };
};
