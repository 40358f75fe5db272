import { enclosingSiteOf, movesByLayer2 } from '../../design/graph/device-cards.ts';
import {
  domainsOfKind,
  groupByDomain,
  hostsOf,
  outermostFirst,
} from '../../design/graph/domains.ts';
import { failureDomainKindNames } from '../../design/model/wording/kind-names.ts';
import { domainChain, hostOf, type TopologyIndex } from '../../design/graph/topology-index.ts';
import { partId } from '../../design/model/ids.ts';
import type { ExternalLoadBalancer, FailureDomain } from '../../design/model/topology.ts';
import { nameList, type Condition } from './condition.ts';
import { scopeOf } from './scopes.ts';
import { devicesOf, type BalancerDevice } from '../../design/model/load-balancing/devices.ts';
import { ipFamily } from '../../design/model/network/ip.ts';

/**
 * Returns the part ID `<id>:zones`. Listed in `stops`, it makes the analysis assume that all
 * devices of the load balancer share a zone.
 */
export function deviceZonesPartId({ id }: { readonly id: string }): string {
  return partId(id, 'zones');
}

const eachExternalBalancer = scopeOf<ExternalLoadBalancer>('endpoint', ({ topology }) =>
  topology.endpoints.filter((each) => each.kind === 'external-lb'),
);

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

/** Locations that can fail one at a time, and those among them that have, or may have, all devices. */
export interface DevicePlaces {
  /** The locations of one kind, those of the masters first. */
  readonly places: readonly FailureDomain[];
  readonly shared: readonly [FailureDomain, ...FailureDomain[]];
}

interface Located {
  readonly failureDomain?: string | undefined;
}

export function isLocatedIn(index: TopologyIndex, device: Located, place: FailureDomain): boolean {
  return domainChain(index, device.failureDomain).includes(place);
}

/** Whether a device is in `place`, or its location is not exact enough to rule that out. */
export function mayDeviceBeIn(
  index: TopologyIndex,
  device: Located,
  place: FailureDomain,
): boolean {
  const [own] = domainChain(index, device.failureDomain);
  return (
    own === undefined ||
    isLocatedIn(index, device, place) ||
    domainChain(index, place.id).includes(own)
  );
}

/** The devices of a load balancer, or two without a location if it lists none. */
export function devicesOrPair(endpoint: ExternalLoadBalancer): readonly BalancerDevice[] {
  const pair = [1, 2].map((n) => ({ name: `${endpoint.name}-${n}` }));
  return devicesOf(endpoint.devices.length > 0 ? endpoint : { ...endpoint, devices: pair });
}

/**
 * Returns the outermost kind of location over which the masters are spread, but the devices are not,
 * or may not be. A hypervisor counts only if it has a device, because most appliances are machines.
 */
export function sharedDevicePlaces(
  index: TopologyIndex,
  endpoint: ExternalLoadBalancer,
): DevicePlaces | undefined {
  const devices = devicesOrPair(endpoint);
  const mayHaveAll = (place: FailureDomain): boolean =>
    devices.every((each) => mayDeviceBeIn(index, each, place)) &&
    (place.kind !== 'hypervisor' || devices.some((each) => isLocatedIn(index, each, place)));
  for (const kind of outermostFirst.filter((each) => each !== 'region')) {
    const ofMasters =
      kind === 'zone'
        ? masterZones(index)
        : groupByDomain(index, index.controlPlanes, kind).groups.map(({ domain }) => domain);
    const places = [...new Set([...ofMasters, ...domainsOfKind(index, kind)])];
    const [first, ...others] = ofMasters.length < 2 ? [] : places.filter(mayHaveAll);
    if (first !== undefined) return { places, shared: [first, ...others] };
  }
  return undefined;
}

/**
 * Reports an external load balancer with a single device, or whose devices are (or may be) in one
 * location while the masters span several.
 */
export const devicesLackRedundancy: Condition<
  ExternalLoadBalancer,
  'single' | 'oneZone' | 'unknown'
> = {
  id: 'lb/external-devices',
  scope: eachExternalBalancer,
  wrong: (endpoint, { index }) => {
    const found = sharedDevicePlaces(index, endpoint);
    const known = deviceZones(index, endpoint);
    const isPlaced = known.length > 0 && known.length === endpoint.devices.length;
    const mayShareZone =
      masterZones(index).length > 1 &&
      masterZones(index).some((zone) => known.every((each) => each === zone));
    const stops = !isPlaced && mayShareZone ? [deviceZonesPartId(endpoint)] : [];
    if (endpoint.devices.length === 1 && index.controlPlanes.length > 1) {
      return { says: 'single', stops };
    }
    if (found === undefined) return false;
    const [place] = found.shared;
    if (!devicesOrPair(endpoint).every((each) => isLocatedIn(index, each, place))) {
      const data = { kind: failureDomainKindNames[place.kind] };
      return {
        says: 'unknown',
        data,
        stops,
        assumes: { fact: 'device-zones', element: endpoint.id },
      };
    }
    const masters = found.places.filter((each) =>
      hostsOf(index, index.controlPlanes).some((host) => isLocatedIn(index, host, each)),
    );
    return {
      says: 'oneZone',
      data: { zone: place.name, zones: nameList(masters) },
      on: [endpoint, place],
    };
  },
};

/**
 * Reports an external load balancer whose address cannot, or may not, fail over to its devices in
 * another site.
 */
export const lacksSiteFailover: Condition<ExternalLoadBalancer, 'unknown' | 'stays' | 'address'> = {
  id: 'lb/external-address',
  scope: eachExternalBalancer,
  wrong: (endpoint, { index }) => {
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
    const assumes = { fact: 'site-failover', element: endpoint.id } as const;
    const isOpen = siteFailover === undefined && !movesByLayer2(index, endpoint);
    return isOpen && { says: 'unknown', data, assumes };
  },
};
