import { isServiceWord, serviceKindOf } from '../services/kinds.ts';
import { partsOfRoleCell, readRoles } from './words.ts';

/** The meaning of a row that has the address of the ingress, and is not a host. */
export const ingressAddressMeaning = 'ingress-vip';

/** Whether a role cell, such as `ingress VIP`, says that its row has the address of the ingress. */
export function isIngressAddressCell(cell: string): boolean {
  const rest = cell.replace(/\b(?:vip|address)\b/i, '');
  return rest !== cell && serviceKindOf(rest) === 'ingress' && isServiceWord(rest);
}

/** The parts of a role cell that name no role in the cluster: both of `DNS, NTP 2`, without the number. */
export function servicesInCell(cell: string): string[] {
  return partsOfRoleCell(cell)
    .map((part) => part.trim().replace(/[ #-]{1,2}\d{1,3}$/, ''))
    .filter((part) => isServiceWord(part) || !readRoles(part).ok);
}

/** Whether a role cell names only known kinds of service. */
export const isServiceCell = (cell: string): boolean =>
  cell.trim() !== '' && partsOfRoleCell(cell).every((part) => isServiceWord(part));
