import type { Topology } from '../../design/model/topology.ts';
import { topology } from '../topology-builder.ts';

/** `design` with a host without a role for each list of services, all in its first location. */
export function withServiceHosts(design: Topology, lists: readonly string[][]): Topology {
  const failureDomain = design.failureDomains[0]?.id;
  const hosts = lists.map((services, at) => ({
    id: `util-${at + 1}`,
    name: `util-${at + 1}`,
    addresses: [],
    interface: 'eth0',
    services,
    ...(failureDomain !== undefined && { failureDomain }),
  }));
  return { ...design, hosts: [...design.hosts, ...hosts] };
}

export const withServiceEntries = (
  design: Topology,
  services: NonNullable<Topology['network']['services']>,
): Topology => ({ ...design, network: { ...design.network, services } });

/** Three zones with a VIP, three masters and two workers, and no service. */
export const withoutServices: Topology = topology()
  .zones(3)
  .loadBalancers(2)
  .stacked(3)
  .workers(2)
  .vip('10.0.0.100')
  .build();

/** {@link withoutServices} with a bastion and a registry on hosts, and an external ingress. */
export const withServices: Topology = withServiceEntries(
  withServiceHosts(withoutServices, [['bastion'], ['Harbor']]),
  [{ name: 'Ingress', addresses: ['apps.shop.de'], from: ['Customers 443'] }],
);
