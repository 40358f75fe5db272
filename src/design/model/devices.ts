import { memoizeWeak } from './memoize.ts';
import { hasDevices } from './schema/endpoint-traits.ts';
import type { Endpoint, ExternalLoadBalancer, Topology } from './topology.ts';

/**
 * A device of the company's own load balancer. It is stored in its endpoint and is no host, so
 * nothing that writes files or plans for hosts can meet it. `graph/device-cards.ts` draws it as one.
 */
export interface BalancerDevice {
  /** `endpoint:device-1`: the id of its card, and of its failure. */
  readonly id: string;
  readonly number: number;
  readonly name: string;
  readonly failureDomain: string | undefined;
  readonly endpoint: ExternalLoadBalancer;
}

export function devicesOf(endpoint: Endpoint): readonly BalancerDevice[] {
  if (!hasDevices(endpoint)) return [];
  return endpoint.devices.map(({ name, failureDomain, number: given }, at) => {
    const number = given ?? at + 1;
    return { id: `${endpoint.id}:device-${number}`, number, name, failureDomain, endpoint };
  });
}

const byId = memoizeWeak(
  (endpoints: readonly Endpoint[]): ReadonlyMap<string, BalancerDevice> =>
    new Map(endpoints.flatMap(devicesOf).map((device) => [device.id, device])),
);

/** All devices of a design, by id. */
export function devicesIn({ endpoints }: Topology): ReadonlyMap<string, BalancerDevice> {
  return byId(endpoints);
}

/** The id of the device that a drawn host or load balancer stands for. Otherwise undefined. */
export function deviceIdOf(drawnId: string): string | undefined {
  return /^[^:]+:device-\d+(?=:|$)/.exec(drawnId)?.[0];
}

/** Whether a drawn host or load balancer is a device. */
export function isDevice(drawnId: string): boolean {
  return deviceIdOf(drawnId) !== undefined;
}
