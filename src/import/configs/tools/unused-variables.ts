import { hasMasterRole, endsWithDigit } from '../../../design/lists/column-fields.ts';
import { usualInterface } from '../../../design/lists/guess-columns.ts';
import { locationKindOfLabel } from '../../../design/lists/headings.ts';
import { fieldOfHeader, guessFieldOfHeader, storageDevice } from '../../../design/lists/words.ts';
import type { HostFact } from '../facts.ts';
import { hasPlaceholder } from '../text/placeholder.ts';
import type { InventoryHost } from './ansible-inventory.ts';
import type { ConfigColumn } from './table-columns.ts';

/**
 * Whether a value is a boolean, a path, an interface or a role (`state=MASTER`), and so not a
 * location.
 */
const isNonLocationValue = (value: string): boolean =>
  /^(?:true|false|yes|no)$|^[/~$-]/i.test(value) ||
  usualInterface.test(value) ||
  (hasMasterRole(value) && !endsWithDigit(value));

/**
 * Returns the unused inventory variables that may name locations, as unused columns of a host list.
 */
export function unusedVariableColumns(
  hosts: readonly (readonly [HostFact, InventoryHost])[],
): ConfigColumn[] {
  const unusedValueOf = ([fact, { variables }]: (typeof hosts)[number], name: string): string => {
    const value = variables.get(name)?.text() ?? '';
    const read = [
      ...fact.machine.names,
      ...fact.machine.addresses,
      fact.region,
      fact.zone,
      fact.rack,
    ];
    return hasPlaceholder(value) || read.includes(value) ? '' : value;
  };
  const masters = hosts.filter(([{ roles }]) => roles.includes('control-plane'));
  const names = new Set(hosts.flatMap(([, { variables }]) => [...variables.keys()]));
  const heads = [...names].filter((name) => {
    const isOwn = hosts.some(([, { own }]) => own.has(name));
    // For a group variable, compares only the masters, because values that differ by role do not
    // indicate locations.
    const values = [
      ...new Set((isOwn ? hosts : masters).flatMap((host) => unusedValueOf(host, name) || [])),
    ];
    const [first, second] = values;
    if (first === undefined || name.startsWith('ansible_') || values.some(isNonLocationValue))
      return false;
    // A variable with a single value could be a password, so it is kept only if its name or value
    // suggests a server, location or storage.
    return (
      second !== undefined ||
      [fieldOfHeader(name), locationKindOfLabel(first)].includes('hypervisor') ||
      (isOwn && (guessFieldOfHeader(name) !== undefined || storageDevice.test(first)))
    );
  });
  return heads.map((name) => [name, hosts.map((host) => unusedValueOf(host, name))]);
}
