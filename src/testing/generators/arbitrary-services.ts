import * as fc from 'fast-check';
import type { Host, Topology } from '../../design/model/topology.ts';

/** Where an instance of a service runs: on a host of the design, or on a new one. */
interface Placement {
  /** `beside` is a new host next to one of the design. `apart` is one in a new location of this kind. */
  readonly on: 'shared' | 'beside' | 'nowhere' | 'apart';
  readonly host: number;
  readonly kind: 'zone' | 'rack' | 'hypervisor';
  readonly address: 'near' | 'far' | 'none';
}

export interface PlacedService {
  readonly name: string;
  /** Empty for an external service. */
  readonly placements: readonly Placement[];
}

const placement: fc.Arbitrary<Placement> = fc.record({
  on: fc.constantFrom('shared', 'beside', 'beside', 'nowhere', 'apart'),
  host: fc.nat(20),
  kind: fc.constantFrom('zone', 'rack', 'hypervisor'),
  address: fc.constantFrom('near', 'far', 'none'),
});

const names = [
  'Ingress',
  'Bastion',
  'Monitoring',
  'Harbor',
  'Squid',
  'Keycloak',
  'Backup',
  'NTP',
  'Vault',
];

/** One to four services. None is DNS, unless `only` names it. */
export function arbitraryServices(only: readonly string[] = names): fc.Arbitrary<PlacedService[]> {
  return fc.uniqueArray(
    fc.record({
      name: fc.constantFrom(...only),
      placements: fc.array(placement, { maxLength: 3 }),
    }),
    { minLength: 1, maxLength: 4, selector: ({ name }) => name },
  );
}

/** No services in two of three cases. */
export const seldomServices = (): fc.Arbitrary<readonly PlacedService[]> =>
  fc.oneof(fc.constant([]), fc.constant([]), arbitraryServices());

export function withPlacedServices(design: Topology, shapes: readonly PlacedService[]): Topology {
  const hosts = [...design.hosts];
  const failureDomains = [...design.failureDomains];
  for (const { name, placements } of design.hosts.length > 0 ? shapes : []) {
    for (const { on, host, kind, address } of placements) {
      const at = host % design.hosts.length;
      const other = hosts[at]!;
      if (on === 'shared') {
        hosts[at] = { ...other, services: [...new Set([...(other.services ?? []), name])] };
        continue;
      }
      const number = hosts.length - design.hosts.length;
      const id = `around-${number}`;
      if (on === 'apart') failureDomains.push({ id: `${id}-${kind}`, name: `${id}-${kind}`, kind });
      const near = other.addresses[0]?.replace(/(?<=[.:])\w+$/, String(230 + number));
      const added: Host = {
        id,
        name: id,
        addresses:
          address === 'far' ? [`172.30.0.${9 + number}`] : address === 'near' && near ? [near] : [],
        interface: 'eth0',
        services: [name],
      };
      const failureDomain = {
        beside: other.failureDomain,
        apart: `${id}-${kind}`,
        nowhere: undefined,
      }[on];
      hosts.push(failureDomain === undefined ? added : { ...added, failureDomain });
    }
  }
  const external = shapes.flatMap(({ name, placements }, at) =>
    placements[0] ? [] : { name, addresses: [`172.31.0.${1 + at}`], to: ['nodes 10250'] },
  );
  const network = external[0] ? { ...design.network, services: external } : design.network;
  return { ...design, hosts, failureDomains, network };
}
