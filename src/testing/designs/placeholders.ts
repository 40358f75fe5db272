/** Sets and reads placeholders by their value, for designs in which no two elements share one. */
import {
  isExampleName,
  mapPlaceholderOwners,
  placeholdersIn,
  siteValuesIn,
  withPlaceholders,
} from '../../design/model/provenance/placeholders.ts';
import { hasChosenAddress, hasDevices } from '../../design/model/schema/endpoint-traits.ts';
import type { Topology } from '../../design/model/topology.ts';

/** Changes `design`, so that `values` are placeholders in every element that has them, and no others. */
export function markPlaceholders(design: Topology, values: Iterable<string>): void {
  const { failureDomains, hosts, endpoints, network } = design;
  const wanted = new Set(values);
  const devices = endpoints.filter(hasDevices).flatMap((each) => each.devices);
  for (const owner of [failureDomains, hosts, endpoints, devices, network.hostSubnets].flat()) {
    const placeholders = siteValuesIn(owner).filter((each) => wanted.has(each));
    if (placeholders[0]) Object.assign(owner, { placeholders });
    else delete owner['placeholders'];
  }
}

/** A copy of `design` after {@link markPlaceholders}. */
export function withOnlyPlaceholders(design: Topology, values: Iterable<string>): Topology {
  const copy = structuredClone(design);
  markPlaceholders(copy, values);
  return copy;
}

export const listedPlaceholders = (design: Topology): string[] => [
  ...placeholdersIn({ ...design }),
];

export const isPlaceholderIn = (design: Topology, value: string): boolean =>
  isExampleName(value) || placeholdersIn(design).has(value);

/** All addresses, interfaces and subnets of a design. */
export const networkValuesOf = ({ hosts, endpoints, network }: Topology): Set<string> =>
  new Set([
    ...hosts.flatMap((host) => [...host.addresses, host.interface]),
    ...endpoints.flatMap((each) => (hasChosenAddress(each) ? each.address : [])),
    ...network.hostSubnets.map(({ cidr }) => cidr),
  ]);

/** Makes about every fifth value a placeholder. It needs no random numbers, so seeds keep their designs. */
export const withSomePlaceholders = (design: Topology): Topology =>
  mapPlaceholderOwners(design, (owner, id) =>
    withPlaceholders(owner, (value) => (value.length + id.length + design.hosts.length) % 5 === 0),
  );
