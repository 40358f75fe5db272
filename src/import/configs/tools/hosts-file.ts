import { isHeaderRow } from '../../../design/lists/column-fields.ts';
import { locationKindOfLabel } from '../../../design/lists/headings.ts';
import { hostsFileComments } from '../../../design/lists/outline.ts';
import { fieldOfHeader, placeFields, readRoles } from '../../../design/lists/words.ts';
import { groupBy } from '../../../design/model/utils/group-by.ts';
import { canonicalIp } from '../../../design/model/network/ip.ts';
import { message, type Localized } from '../../../design/model/message.ts';
import { isLoopback } from '../text/address-port.ts';
import { leftOutNote } from '../text/notes.ts';
import { hostRoleOfName, roleOfName } from '../text/role-of-name.ts';
import { hasHeredoc } from '../text/shell-text.ts';
import type { ConfigReader, HostFact } from '../facts.ts';
import { tableOfHostFacts, listWithOpenColumns } from './table-columns.ts';

const nothing: Localized = { en: 'This hosts file lists only the local host.' };

/** Reads `/etc/hosts`, which has the addresses for names in other files. */
export const hostsFileReader: ConfigReader = {
  id: 'hosts',
  name: '/etc/hosts',
  // Requires a typical file name, `localhost`, a script that writes the file, or aliases. Address
  // and name alone could be a spreadsheet or an inventory.
  canRead: (text, file) =>
    (!/^\[|=/m.test(text) &&
      !hasHeaderOfList(text) &&
      /(?:^|[/\\])(?:etc[-_.])?(?:quorate-)?hosts(?:-joined)?(?:\.txt)?$/.test(file) &&
      /^[ \t]*[\d.]{7,15}[ \t]+[A-Za-z]/m.test(text)) ||
    /^[ \t]*(?:127\.0\.0\.1|::1)[ \t]+(?:\S+[ \t]+)*(?:ip6-)?localhost\b/m.test(text) ||
    (hasHeredoc(text) &&
      text.includes('/etc/hosts') &&
      /^[ \t]*[\d.]{7,15}[ \t]+[A-Za-z]/m.test(text)) ||
    hasAliases(text),
  read: (text, file) => {
    const lines = text.split('\n');
    const comments = hostsFileComments(lines);
    const facts = lines.flatMap((line, at): HostFact[] => {
      const [first = '', ...names] = line.replace(/#.*/, '').trim().split(/\s+/);
      const address = canonicalIp(first);
      if (address === undefined || isLoopback(address) || names.length === 0) return [];
      if (address === '255.255.255.255' || /^f[ef]0/.test(address)) return [];
      const place = locationKindOfLabel(comments[at] ?? '');
      return [
        {
          kind: 'machine',
          at: { file, line: at + 1 },
          machine: { names, addresses: [address] },
          roles: [],
          ...(place && { [place]: comments[at] }),
          ...(isCommentedAsVip(names, line, lines[at - 1]) && { isCalledVip: true }),
        },
      ];
    });
    const masters = facts.filter(
      ({ machine }) => hostRoleOfName(...machine.names) === 'control-plane',
    );
    const groups = new Map(masters.map(({ at }) => [comments[at.line - 1] ?? '', at]));
    groups.delete('');
    // Reports comments that divide the masters into groups as left out, because they may name
    // locations.
    const notes = [...groups].flatMap(([comment, at]) =>
      groups.size > 1 && !locationKindOfLabel(comment) && !hostRoleOfName(comment)
        ? leftOutNote(at, 'guessed-line', String(at.line))
        : [],
    );
    const hosts = Array.from(
      groupBy(facts, ({ machine }) => machine.addresses[0]).values(),
      hostOfLines,
    );
    // If the comments group the hosts like locations, the verdict asks about their column instead.
    const cells = hosts.map(({ at, role }) => (role && comments[at.line - 1]) ?? '');
    const table = {
      ...tableOfHostFacts(hosts, notes[0] ? [['#', cells]] : []),
      guessedRoles: hosts.map(({ role }) => role),
    };
    const list = listWithOpenColumns(table);
    // A table cannot hold a name with two addresses.
    const isList = masters[0] && new Set(table.rows.map(([name]) => name)).size === hosts.length;
    return facts.length === 0
      ? { ok: false, message: message(nothing) }
      : { ok: true, facts, list, notes: list ? [] : notes, ...(isList && { table }) };
  },
};

/**
 * The name and role for the lines of one address. A VIP gets its full DNS name, which becomes the
 * API's name. A host gets its short name.
 */
function hostOfLines(lines: readonly [HostFact, ...HostFact[]]) {
  const names = lines.flatMap(({ machine }) => machine.names);
  const isVip = lines.some((each) => each.isCalledVip) || names.map(roleOfName).includes('vip');
  const best = names.filter((each) =>
    isVip ? each.includes('.') : names[0]!.startsWith(`${each}.`),
  );
  return {
    ...lines.reduce((first, each) => ({ ...each, ...first })),
    machine: { ...lines[0].machine, names: [...best, ...names] },
    role: isVip ? 'vip' : hostRoleOfName(...names),
  };
}

/**
 * Whether the comment on or above a line begins with words such as “API VIP”. False for a numbered
 * name, because `lb1 # VIP` only holds the VIP.
 */
function isCommentedAsVip([name = '']: readonly string[], line: string, above = ''): boolean {
  if (/\d$/.test(name.split('.')[0] ?? '')) return false;
  const comment = /#[#\s]*(.*)/.exec(line)?.[1] ?? /^\s*#[#\s]*(.*)/.exec(above)?.[1] ?? '';
  // Ignores a comment that contains an address, because it is about that address and not this line.
  if (comment.split(/\s+/).some((word) => canonicalIp(word) !== undefined)) return false;
  const words = comment.split(/[\s,，:：]+/, 3);
  return words.some((_word, at) => {
    const read = readRoles(words.slice(0, at + 1).join(' '));
    return read.ok && read.roles.includes('vip');
  });
}

/** Whether the first line is a header with a role or location, which would be misread as aliases. */
function hasHeaderOfList(text: string): boolean {
  const words = /^[^#\s].*/m.exec(text)?.[0].split(/\s+/) ?? [];
  const fields = new Set(words.map(fieldOfHeader));
  return isHeaderRow(words) && (['role', ...placeFields] as const).some((each) => fields.has(each));
}

/** Whether the first lines are like `10.0.0.11 master-1.example.com master-1`, which no table has. */
function hasAliases(text: string): boolean {
  const lines = text.split('\n', 50).filter((line) => !/^\s*(?:#|$)/.test(line));
  const rows = lines.map((line) => line.trim().split(/\s+/));
  return (
    rows.every(([address = '']) => canonicalIp(address) !== undefined) &&
    rows.some(([, one = '', other]) => one.split('.')[0] === other?.split('.')[0])
  );
}
