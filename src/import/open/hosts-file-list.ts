import { isEndpointName } from '../../design/commands/table/list-names.ts';
import { placeFields } from '../../design/commands/table/words.ts';
import { cellsToTsv } from '../../design/commands/table/write-rows.ts';
import { groupBy } from '../../design/model/group-by.ts';
import type { Message } from '../../design/model/message.ts';
import { resolveCrossFileFacts } from '../configs/assemble/resolve-cross-file-facts.ts';
import type { HostFact } from '../configs/facts.ts';
import { matchingReaderIds, type GivenConfig } from '../configs/read-configs.ts';
import { mergeEqualNotes } from '../configs/assemble/merged-notes.ts';
import { hostsWithoutRoleMessage } from '../configs/text/notes.ts';
import { hostRoleOfName, roleOfName } from '../configs/text/role-of-name.ts';
import { hostsFileReader } from '../configs/tools/hosts-file.ts';

/**
 * Converts `/etc/hosts` into a host table, because the table reader would take its aliases for
 * zones. Undefined for any other file, for one without masters, and if information would be lost.
 */
export function hostsFileAsList(
  config: GivenConfig,
): { readonly text: string; readonly notes: readonly Message[] } | undefined {
  if (matchingReaderIds(config).join() !== hostsFileReader.id) return undefined;
  const read = hostsFileReader.read(config.text.replace(/\r\n?/g, '\n'), config.file);
  if (!read.ok || read.notes.length > 0 || read.list) return undefined;
  const lines = read.facts.filter((fact) => fact.kind === 'machine');
  const places = placeFields.filter((field) => lines.some((line) => line[field]));
  const rows = Array.from(
    groupBy(lines, ({ machine }) => machine.addresses.join()),
    ([address, own]) => [
      ...nameAndRole(own),
      address,
      ...places.map((field) => own.find((line) => line[field])?.[field] ?? ''),
    ],
  );
  const hasOwnNames = new Set(rows.map(([name]) => name)).size === rows.length;
  if (!hasOwnNames || !rows.some(([, role]) => role === 'master')) return undefined;
  const withoutRole = rows.flatMap(([name = '', role]) => (role === 'host' ? name : []));
  return {
    text: cellsToTsv([['name', 'role', 'address', ...places], ...rows]),
    notes: [
      ...mergeEqualNotes(resolveCrossFileFacts(lines).notes),
      ...(withoutRole[0] ? [hostsWithoutRoleMessage(withoutRole)] : []),
    ],
  };
}

/**
 * The name and role for the lines of one address. A VIP gets its full DNS name, which becomes the
 * API's name. A host gets its short name.
 */
function nameAndRole(lines: readonly HostFact[]): [string, string] {
  const names = lines.flatMap(({ machine }) => machine.names);
  const [first = ''] = names;
  const isVip = (each: string): boolean => roleOfName(each) === 'vip';
  if (lines.some(({ isCalledVip }) => isCalledVip) || names.some(isVip))
    return [names.find((each) => each.includes('.') && isEndpointName(each)) ?? first, 'VIP'];
  return [
    names.find((each) => first.startsWith(`${each}.`)) ?? first,
    hostRoleOfName(...names)?.replace('control-plane', 'master') ?? 'host',
  ];
}
