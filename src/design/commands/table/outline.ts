import { ipFamily } from '../../model/ip.ts';
import { addressesInCell } from './cell-addresses.ts';
import { looksLikeHostName } from './column-fields.ts';
import { isRoleLabel, locationKindOfLabel } from './headings.ts';

/** A line about one host in an outline or a hosts file, with the headings above it. */
export interface OutlineItem {
  readonly text: string;
  readonly headings: readonly string[];
  /** A comment that may or may not be a location. */
  readonly comment?: string;
  /** Whether the line is neither a host nor a heading. `text` is then only its first word. */
  readonly isUnread?: true;
}

/**
 * Reads the hosts from lines such as `pve1: a, b`, from lines indented below headings, or from a
 * hosts file with comments. Undefined for any other text.
 */
export function parseHostOutline(lines: readonly string[]): readonly OutlineItem[] | undefined {
  const indented = hostsUnderHeadings(lines.filter((line) => !/^\s*(?:#|$)/.test(line)));
  // A single group can be a title, below which lines such as `## Paris` head the real groups.
  const hasGroups = new Set(indented?.map(({ headings }) => headings.join())).size > 1;
  return hostsFileItems(lines) ?? (hasGroups ? indented : (itemsInNotes(lines) ?? indented));
}

const firstWord = (line: string): string => line.trim().split(/[\s,;[]/)[0] ?? '';
const beginsWithAddress = (line: string): boolean =>
  ipFamily(addressesInCell(firstWord(line))[0] ?? '') !== undefined;

/**
 * For each line of a hosts file, its own comment or the one above its block. Comments that name a
 * role or have more than three words are ignored.
 */
export function hostsFileComments(lines: readonly string[]): string[] {
  let above = '';
  return lines.map((line) => {
    const [before = '', ...after] = line.split('#');
    const words = after
      .join(' ')
      .split(/\s/)
      .filter((word) => /[\p{L}\p{N}]/u.test(word));
    const said = words.join(' ').replace(/:$/, '');
    // A host that is commented out does not end its block.
    if (beginsWithAddress(said)) return above;
    const comment = words.length > 3 || isRoleLabel(said) ? '' : said;
    if (before.trim() === '' && (said !== '' || after.length === 0)) above = comment;
    return locationKindOfLabel(above) && !locationKindOfLabel(comment) ? above : comment || above;
  });
}

function hostsFileItems(lines: readonly string[]): OutlineItem[] | undefined {
  const hosts = lines.map((line) => line.split('#')[0]?.trim() ?? '');
  if (!hosts.every((text) => text === '' || (beginsWithAddress(text) && !/[,;]/.test(text))))
    return undefined;
  const items = hostsFileComments(lines).flatMap((comment, at): OutlineItem[] => {
    const text = hosts[at] ?? '';
    if (text === '') return [];
    return [
      locationKindOfLabel(comment)
        ? { text, headings: [comment] }
        : { text, headings: [], comment },
    ];
  });
  return items.some(({ headings, comment }) => headings[0] ?? comment) ? items : undefined;
}

const indentOf = (line = ''): number => line.search(/[^\s*•-]/);

/** Matches `odin (10.0.0.1)`, which is a host whatever its name is. */
const nameWithAddress = /^[\s*•-]*[a-z][\w.-]* \([\d./]{7,18}\)/i;

function hostsUnderHeadings(lines: readonly string[]): OutlineItem[] | undefined {
  const items: OutlineItem[] = [];
  let open: { readonly depth: number; readonly label: string }[] = [];
  let isList = false;
  for (const [at, line] of lines.entries()) {
    const depth = indentOf(line);
    const text = line.slice(depth).trim();
    open = open.filter((each) => each.depth < depth);
    const headings = open.map(({ label }) => label);
    const [head = '', rest = '', more] = text.split(/:(?: |$)|：/);
    const label = head.replace(/\([^()]*\)$/, '').trim();
    const isLabel = /^\p{L}[\p{L}\p{N} ._-]{0,40}$/u.test(label) && !/ {2}|\d\.\d/.test(label);
    if (isLabel && isRoleLabel(label) && /vip/i.test(label) && ipFamily(rest) !== undefined)
      items.push({ text: `VIP ${rest}`, headings: [...headings, label] });
    else if (rest !== '') {
      const names = rest.split(/[,，、]/).flatMap((each) => each.trim() || []);
      const areNames = names.every((each) =>
        /^[a-z][\w.:[\]-]*(?: \(?[\d./]{7,18}\)?)?$/i.test(each),
      );
      if (!isLabel || !areNames || more !== undefined || names.every(isRoleLabel)) return undefined;
      isList ||= names.length > 1;
      for (const name of names)
        items.push({ text: name.replace(/[()]/g, ''), headings: [...headings, label] });
    } else if (isLabel && indentOf(lines[at + 1]) > depth) open.push({ depth, label });
    else if ((open.length > 0 || nameWithAddress.test(line)) && !/[={}<>|"]/.test(text)) {
      isList = true;
      items.push({ text: text.replace(/\(([\d./]{7,18})\)(?: [-–—](?= ))?/, '$1'), headings });
    } else if (at > 0 || !isLabel || looksLikeHostName(label)) return undefined;
  }
  // Most items must look like hosts, because YAML and many config files are indented the same way.
  const hosts = items.filter(
    ({ text, headings }) =>
      (isList && (looksLikeHostName(firstWord(text)) || beginsWithAddress(text))) ||
      (/^\S+(?: [\d./]{7,18})?$/.test(text) &&
        headings.every((each) => locationKindOfLabel(each) ?? (isList && isRoleLabel(each)))),
  );
  const addressed = lines.filter((line) => nameWithAddress.test(line));
  if (items.length < 2 || Math.max(hosts.length, addressed.length) * 2 <= items.length)
    return undefined;
  // Drops a top heading that all items share, because it is the title and not a location.
  const hasTitle = items.every(
    ({ headings: [first = '', second] }) =>
      first === items[0]?.headings[0] &&
      second !== undefined &&
      !locationKindOfLabel(second) &&
      !(isRoleLabel(second) && (locationKindOfLabel(first) ?? !first.includes(' '))),
  );
  return hasTitle ? items.map((each) => ({ ...each, headings: each.headings.slice(1) })) : items;
}

/**
 * Reads free notes in which short lines, such as `## Dell R720`, head groups of lines with a name and
 * an address. Other lines may stand anywhere. Undefined without two such headings.
 */
function itemsInNotes(given: readonly string[]): OutlineItem[] | undefined {
  const lines = given.flatMap((line) => line.replace(/^[\s*•-]+/, '').trim() || []);
  const stemOf = (line = ''): string => firstWord(line).replace(/\d+/g, '#');
  const addressed = lines.filter((line) =>
    /^[a-z][\w.-]* +\d{1,3}(?:\.\d{1,3}){3}(?: |$)/i.test(line),
  );
  const stems = new Set(addressed.map(stemOf));
  const isHost = (line?: string): boolean => stems.has(stemOf(line));
  // Leaves tables with a header, and config files, to their own readers.
  const isStructured = lines.some((line) =>
    (isHost(line) ? /[={}<>|"]/ : /[{}|\t]| {2}/).test(line),
  );
  if (isStructured || addressed.length < 3 || addressed.length * 3 < lines.length) return undefined;
  const headings: string[] = [];
  const items = lines.flatMap((text, at): OutlineItem[] => {
    if (isHost(text)) return [{ text, headings: headings.slice(-1) }];
    const label = text.replace(/[#*:：]/g, '').trim();
    const hasAddress = /\d\.\d/.test(text);
    if (isHost(lines[at + 1]) && !hasAddress && /^\S+(?: \S+){0,3}$/.test(label))
      headings.push(label);
    // Reports only the first word, because the rest can be a password.
    else if (headings.length > 0 || hasAddress)
      return [{ text: /[\p{L}\d.-]+/u.exec(text)?.[0] ?? text, headings: [], isUnread: true }];
    return [];
  });
  return headings.length > 1 ? items : undefined;
}
