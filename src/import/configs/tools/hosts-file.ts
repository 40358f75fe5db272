import { placeOfLabel } from '../../../design/commands/table/headings.ts';
import { commentsOfLines } from '../../../design/commands/table/outline.ts';
import { readRoles } from '../../../design/commands/table/words.ts';
import { canonicalIp } from '../../../design/model/ip.ts';
import { message, type Localized } from '../../../design/model/message.ts';
import { isLoopback } from '../text/address-port.ts';
import { leftOutNote } from '../text/notes.ts';
import { hostRoleOfName } from '../text/role-of-name.ts';
import { writesFiles } from '../text/shell-text.ts';
import type { ConfigReader, HostFact } from '../facts.ts';
import { listOfUnusedValues } from './table-columns.ts';

const nothing: Localized = { en: 'This hosts file contains only its own host.' };

/** Reads `/etc/hosts`, which has the addresses for names in other files. */
export const hostsFileReader: ConfigReader = {
  id: 'hosts',
  name: '/etc/hosts',
  // Without these conditions, rows of a spreadsheet or an inventory with groups could look the
  // same.
  canRead: (text, file) =>
    (!/^\[|=/m.test(text) &&
      /(?:^|[/\\])(?:etc[-_.])?(?:quorate-)?hosts(?:-joined)?(?:\.txt)?$/.test(file) &&
      /^[ \t]*[\d.]{7,15}[ \t]+[A-Za-z]/m.test(text)) ||
    /^[ \t]*(?:127\.0\.0\.1|::1)[ \t]+(?:\S+[ \t]+)*(?:ip6-)?localhost\b/m.test(text) ||
    (writesFiles(text) &&
      text.includes('/etc/hosts') &&
      /^[ \t]*[\d.]{7,15}[ \t]+[A-Za-z]/m.test(text)) ||
    hasAliases(text),
  read: (text, file) => {
    const lines = text.split('\n');
    const comments = commentsOfLines(lines);
    const facts = lines.flatMap((line, at): HostFact[] => {
      const [first = '', ...names] = line.replace(/#.*/, '').trim().split(/\s+/);
      const address = canonicalIp(first);
      if (address === undefined || isLoopback(address) || names.length === 0) return [];
      if (address === '255.255.255.255' || /^f[ef]0/.test(address)) return [];
      const place = placeOfLabel(comments[at] ?? '');
      return [
        {
          kind: 'machine',
          at: { file, line: at + 1 },
          machine: { names, addresses: [address] },
          roles: [],
          ...(place && { [place]: comments[at] }),
          ...(isCalledVip(names, line, lines[at - 1]) && { isCalledVip: true }),
        },
      ];
    });
    const masters = facts.filter(
      ({ machine }) => hostRoleOfName(...machine.names) === 'control-plane',
    );
    const groups = new Map(masters.map(({ at }) => [comments[at.line - 1] ?? '', at]));
    groups.delete('');
    // Whatever divides the masters into groups can be a location.
    const notes = [...groups].flatMap(([comment, at]) =>
      groups.size > 1 && !placeOfLabel(comment) && !hostRoleOfName(comment)
        ? leftOutNote(at, 'comment', comment)
        : [],
    );
    // The verdict asks about the comments instead, if they group the hosts as locations would.
    const list = listOfUnusedValues(
      notes.length > 0 ? ['#'] : [],
      facts.flatMap((fact) => {
        const role = hostRoleOfName(...fact.machine.names);
        return role
          ? [[{ ...fact, roles: [role] }, [comments[fact.at.line - 1] ?? '']] as const]
          : [];
      }),
    );
    return facts.length === 0
      ? { ok: false, message: message(nothing) }
      : { ok: true, facts, ...(list ? { list, notes: [] } : { notes }) };
  },
};

/**
 * Whether the comment of a line, or a line of comment above it, begins with words such as “API VIP”.
 * In `lb1 # VIP`, a host with a number holds the VIP.
 */
function isCalledVip([name = '']: readonly string[], line: string, above = ''): boolean {
  if (/\d$/.test(name.split('.')[0] ?? '')) return false;
  const comment = /#[#\s]*(.*)/.exec(line)?.[1] ?? /^\s*#[#\s]*(.*)/.exec(above)?.[1] ?? '';
  // A comment with an address is about that address.
  if (comment.split(/\s+/).some((word) => canonicalIp(word) !== undefined)) return false;
  const words = comment.split(/[\s,，:：]+/, 3);
  return words.some((_word, at) => {
    const read = readRoles(words.slice(0, at + 1).join(' '));
    return read.ok && read.roles.includes('vip');
  });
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
