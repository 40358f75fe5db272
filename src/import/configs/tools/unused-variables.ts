import {
  isMaster,
  isNumbered,
  usualInterface,
} from '../../../design/commands/table/column-fields.ts';
import { placeOfLabel } from '../../../design/commands/table/headings.ts';
import { headField, looseHeadField, storageDevice } from '../../../design/commands/table/words.ts';
import type { HostFact } from '../facts.ts';
import { hasPlaceholder } from '../text/placeholder.ts';
import type { InventoryHost } from './ansible-inventory.ts';
import { listOfUnusedValues } from './table-columns.ts';

/** Whether a value is a switch, a path, an interface or a role, as in `state=MASTER`. */
const isSetting = (value: string): boolean =>
  /^(?:true|false|yes|no)$|^[/~$-]/i.test(value) ||
  usualInterface.test(value) ||
  (isMaster(value) && !isNumbered(value));

/** The variables that give no fact and may say where hosts are, as the unused columns of a list. */
export function listOfUnusedVariables(hosts: readonly (readonly [HostFact, InventoryHost])[]) {
  const valueOf = ([fact, { variables }]: (typeof hosts)[number], name: string): string => {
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
    // The variables of groups often differ by role, which says nothing about locations.
    const values = [
      ...new Set((isOwn ? hosts : masters).flatMap((host) => valueOf(host, name) || [])),
    ];
    const [first, second] = values;
    if (first === undefined || name.startsWith('ansible_') || values.some(isSetting)) return false;
    // One value for all hosts can be a password under any name, so it must point to a machine.
    return (
      second !== undefined ||
      [headField(name), placeOfLabel(first)].includes('hypervisor') ||
      (isOwn && (looseHeadField(name) !== undefined || storageDevice.test(first)))
    );
  });
  return listOfUnusedValues(
    heads,
    hosts.map((host) => [host[0], heads.map((name) => valueOf(host, name))]),
  );
}
