import { hasDevices, type EndpointWith } from './schema/endpoint-traits.ts';
import type { Endpoint } from './topology.ts';

/** A load balancer that is no host of the design: the cloud provider's, or the company's own. */
export type OutsideBalancer = EndpointWith<'outside'>;

/** Ids of the failure domains that an endpoint names: its zones, or the locations of its devices. */
export function locationsOf(endpoint: Endpoint): readonly string[] {
  if (endpoint.kind === 'cloud-lb') return endpoint.zones;
  if (!hasDevices(endpoint)) return [];
  return [...new Set(endpoint.devices.flatMap(({ failureDomain }) => failureDomain ?? []))];
}

/** Replaces the locations of an endpoint. Undefined removes one, but no device. */
export function withLocations<T extends Endpoint>(
  endpoint: T,
  next: (id: string) => string | undefined,
): T {
  if (endpoint.kind === 'cloud-lb') {
    return { ...endpoint, zones: endpoint.zones.flatMap((id) => next(id) ?? []) };
  }
  if (!hasDevices(endpoint)) return endpoint;
  const devices = endpoint.devices.map(({ failureDomain: place, ...device }) => {
    const moved = place === undefined ? undefined : next(place);
    return moved === undefined ? device : { ...device, failureDomain: moved };
  });
  return { ...endpoint, devices };
}

/**
 * Clouds whose load balancer cannot return a master's connection to the same master (lb/hairpin).
 */
const sendsNobodyBack: ReadonlySet<string> = new Set(['azure', 'tencent', 'gcp']);

/** How masters must reach the load balancer of a provider, if the usual way does not work. */
export function selfAccessFor(provider: string | undefined): {
  readonly selfAccess?: 'hosts-file';
} {
  return provider !== undefined && sendsNobodyBack.has(provider)
    ? { selfAccess: 'hosts-file' }
    : {};
}
