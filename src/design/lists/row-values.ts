import { canonicalIp } from '../model/network/ip.ts';
import { haveCloudZoneNames } from '../model/network/environment.ts';
import { isSameLocation } from '../model/wording/location-name.ts';
import { serviceIdOf } from '../services/services.ts';
import type { Topology } from '../model/topology.ts';
import type { ListRow } from './list-row.ts';
import { mainRoleAmong } from './match-hosts.ts';
import { isBareMetalCell } from './words.ts';

export const hostNameOf = ({ name, host, roles }: ListRow): string =>
  (mainRoleAmong(roles) && host) || name;

/** The services that the row's host runs. Beside a role of the cluster, other words are only remarks. */
export const servicesInRow = ({ roles, services }: ListRow): readonly string[] =>
  roles.join() === 'host' ? services : [];

export const addressesInRow = (row: ListRow): string[] =>
  row.addresses.map((each) => canonicalIp(each) ?? each);

/** The values that `row` gives its host, which keeps the addresses `kept` and its `services`. */
export function hostValuesInRow(
  row: ListRow,
  kept: readonly string[],
  services: readonly string[] = [],
) {
  const added = servicesInRow(row).filter(
    (name) => !services.map(serviceIdOf).includes(serviceIdOf(name)),
  );
  const { cells } = row;
  const addresses = [...kept, ...addressesInRow(row)];
  const { interface: device = '' } = cells;
  return {
    ...row.size,
    ...(added[0] && { services: [...services, ...added] }),
    ...(addresses[0] && { addresses: [...new Set(addresses)] }),
    ...(/^[\w.-]{1,15}$/.test(device) && { interface: device }),
    ...(isBareMetalCell(cells.hypervisor) && { ownMachine: true }),
  };
}

export function versionPatch({ cells }: ListRow): { version?: string } {
  const version = /^v?(1\.\d{1,3}(?:\.\d{1,3})?)(?![\d.])/.exec(cells.version ?? '')?.[1];
  return version ? { version } : {};
}

export function isSameIgnoringCase(one: string, other: string): boolean {
  return one.toLowerCase() === other.toLowerCase();
}

/**
 * The ids of the zones in the rows of the endpoint `name`. Empty for a cell such as
 * `zone-redundant`, which names no zone. Undefined if a cell names a zone that the design lacks.
 */
export function zonesOfEndpoint(
  design: Topology,
  rows: readonly ListRow[],
  name: string,
): string[] | undefined {
  const zones = design.failureDomains.filter(({ kind }) => kind === 'zone');
  const cells = rows
    .filter((row) => isSameIgnoringCase(row.name, name))
    .flatMap(({ cells: { zone = '' } }) => zone.split(/[,;+/&、]/));
  const listed = cells.map(
    (cell) => zones.find((zone) => isSameLocation(zone.name, cell.trim()))?.id,
  );
  if (listed.every((id) => id !== undefined)) return [...new Set(listed)];
  const namesZone = (cell: string) => /\d/.test(cell) || haveCloudZoneNames([{ name: cell }]);
  return cells.some(namesZone) ? undefined : [];
}
