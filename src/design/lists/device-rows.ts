import { addressesInCell } from '../commands/series/cell-addresses.ts';
import { isEndpointName } from './list-names.ts';
import type { Cells } from './merged-cells.ts';
import { placeFields, locationInCell, readRoles, type RowRole } from './words.ts';

/**
 * An external load balancer in a host list, which has rows for its devices, its address or both.
 */
export interface ListedBalancer {
  readonly name: string;
  /** Empty if the list has only the devices' own addresses, which clients do not use. */
  readonly address: string;
  readonly port: string;
  readonly devices: readonly Cells[];
  /** The rows of the devices, and the row with the address that clients use. */
  readonly rows: readonly Cells[];
}

/**
 * Collects the external load balancer from the rows. Two rows with the role “F5” are two devices of
 * one load balancer, and a VIP row gives their shared address.
 */
export function externalBalancerInRows(all: readonly Cells[]): ListedBalancer | undefined {
  const rowsWithRole = (role: RowRole): Cells[] =>
    all.filter((row) => {
      const read = readRoles(row.role ?? '');
      return read.ok && read.roles.includes(role) && !row.name?.startsWith('#');
    });
  const own = rowsWithRole('external-lb');
  if (own.length === 0) return undefined;
  const vips = rowsWithRole('load-balancer').every((row) => own.includes(row))
    ? rowsWithRole('vip')
    : [];
  const boxes = own.filter(({ name, role }) => name && !/vip|virtual/i.test(`${name} ${role}`));
  // If the list has another address for the API, a row's own address is that of a device.
  const hasOtherVip = ({ address }: Cells): boolean =>
    vips.some((vip) => vip.address !== address && !/ingress/i.test(`${vip.name} ${vip.role}`));
  const devices = boxes.filter(
    (row) =>
      placeFields.some((field) => locationInCell(field, row[field]) !== '') ||
      // Quorate exports `external-lb` as the role of a whole load balancer, so that row is not a
      // device.
      ((boxes.length > 1 || hasOtherVip(row)) && row.role !== 'external-lb'),
  );
  const front = [...own, ...vips].find((row) => !devices.includes(row));
  const naming = front === undefined ? devices : [front];
  const [address = '', other] = new Set(
    naming.map((row) => addressesInCell(row.address ?? '')[0] ?? ''),
  );
  return {
    name:
      front?.name && (devices.length === 0 || isEndpointName(front.name)) ? front.name : 'api-lb',
    address: other === undefined ? address : '',
    port: other === undefined ? (naming[0]?.port ?? '') : '',
    devices,
    rows: all.filter((row) => row === front || devices.includes(row)),
  };
}
