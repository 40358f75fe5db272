import { groupBy } from '../model/utils/group-by.ts';
import { ipFamily } from '../model/network/ip.ts';
import { componentKindNames } from '../model/wording/kind-names.ts';
import { addressesInCell } from '../commands/series/cell-addresses.ts';
import { hasMasterRole, looksLikeHostName } from './column-fields.ts';
import { isRoleLabel, locationKindOfLabel } from './headings.ts';
import { hasCells, isSentence, plainLine } from './list-notes.ts';
import { withUnspacedRoles } from './split-cells.ts';
import { fieldOfHeader, knownRolesIn } from './words.ts';

export const firstWord = (line: string): string => line.trim().split(/[\s,;[]/)[0] ?? '';
export const hostNameIn = (text: string) => text.split(/[\s,]+/).find(looksLikeHostName);
export const containsIp = (text: string): boolean =>
  addressesInCell(text).some((each) => ipFamily(each));

/** Whether a part of a line is an address or a role. */
const isCell = (part: string): boolean =>
  containsIp(part) ||
  knownRolesIn(part).some((role) => role in componentKindNames || role.endsWith('vip')) ||
  /^server$/i.test(part);

export interface OutlineLine {
  /** The line without its bullet and other marks. */
  readonly whole: string;
  /** The cells of `whole`, if the line is a host. The rest is in `comment`. */
  readonly text: string;
  readonly comment: string;
  /** The width of the indent and bullet. Negative after `#`, and lowest for the fewest of them. */
  readonly depth: number;
}

export function outlineLines(lines: readonly string[]): OutlineLine[] {
  return lines.flatMap((line) => {
    const whole = plainLine(line);
    const hashes = /^\s*(#{1,9})/.exec(line)?.[1]?.length;
    // Skips borders, and hosts that are commented out.
    if (!/[\p{L}\p{N}{}]/u.test(whole) || (hashes === 1 && containsIp(whole))) return [];
    const indent = /^\s*(?:[-*•+] )?/.exec(line.replace(/^(\s*)\d\d?[.)] /, '$1- '))![0].length;
    return { whole, ...splitOffComment(whole), depth: hashes ? hashes - 10 : indent };
  });
}

/**
 * Splits a host's line into cells and a comment. `cp1: 10.0.0.1 (master) on the Dell` has the cells
 * `cp1 10.0.0.1 master` and the comment `the Dell`.
 */
function splitOffComment(line: string): Pick<OutlineLine, 'text' | 'comment'> {
  const [before = '', ...comments] = line.split(/\s#+/);
  const text = before
    .replace(/ ?[(（]([^()（）]*)[)）]/g, (_, inner: string) => {
      const parts = inner.split(/[,，] ?/);
      comments.unshift(...parts.filter((part) => !isCell(part)));
      return ['', ...parts.filter(isCell)].join(' ');
    })
    .replace(
      /(?<![,;]) (?:also )?(?:runs |running |VM )?(?:on|in|at|@) ([^,;\t]+)$/,
      (_, rest: string) => {
        comments.unshift(rest);
        return '';
      },
    )
    .replace(/(?<=^[\w.-]{1,253})(?:: |：)|(?<! ) (?:[-–—→]|->)(?: (?! )|$)/g, ' ');
  return {
    text: withUnspacedRoles(text).trim(),
    comment: comments.map((each) => each.trim()).join(', '),
  };
}

/**
 * Moves the words after each host's name, address and role to its comment, if they are free text in
 * any line. Otherwise `cp1 10.0.0.1 old laptop upstairs` would be in zone “old” and rack “laptop”.
 */
export function withFreeTextAsComments<Item extends { text: string; comment?: string }>(
  items: Item[],
): Item[] {
  if (items.every(({ text }) => hasCells(text) || /^\S+[,;] /.test(text))) return items;
  const parts = items.map(({ text }) => {
    const words = text.split(/\s+/);
    const from = containsIp(words[0] ?? '') ? 2 : 1;
    const end = words.findIndex((word, at) => at >= from && !isCell(word));
    const rest = end < 0 ? [] : words.slice(end);
    return {
      cells: [...words.slice(0, words.length - rest.length), ...rest.filter(containsIp)],
      rest: rest.filter((word) => !containsIp(word)),
    };
  });
  // A word such as `rack` and the word after it are not free text.
  const isFreeText = (words: readonly string[]): boolean =>
    words.length > 2 &&
    words.filter(
      (word, at) =>
        /^(?:\p{Ll}+|\d\w*),?$/u.test(word) &&
        !isCell(word) &&
        !fieldOfHeader(word) &&
        !fieldOfHeader(words[at - 1] ?? ''),
    ).length > 1;
  if (!parts.some(({ rest }) => isFreeText(rest))) return items;
  return items.map((item, at) => ({
    ...item,
    text: parts[at]!.cells.join(' ').replace(/,(?= |$)/g, ''),
    comment: [...parts[at]!.rest, item.comment].join(' ').trim(),
  }));
}

/** For each line, whether it is a host. Any other line is a heading or a note. */
export function markHostLines(lines: readonly OutlineLine[]): boolean[] {
  const stemOf = (text: string): string => firstWord(text).replace(/\d+/g, '#');
  const byName = groupBy(lines, ({ text }) => hostNameIn(text));
  // `cp3 is down` is a note if another line lists cp3.
  const isAboutOther = ({ whole, text }: OutlineLine): boolean =>
    /^\S+(?:, \S+\d)* \p{L}+ /u.test(whole) &&
    !containsIp(text) &&
    byName.get(firstWord(text))?.[1] !== undefined;
  const candidates = lines.map(
    ({ whole, text, depth }, at) =>
      depth >= 0 &&
      !isAboutOther(lines[at]!) &&
      !/[:：]$/.test(whole) &&
      ((lines[at + 1]?.depth ?? 0) <= depth ||
        (/\d$/.test(firstWord(text)) && hasMasterRole(firstWord(text)))) &&
      (!isSentence(text) || containsIp(text.split(/\s+/, 2).join(' '))),
  );
  const addressed = lines.filter(({ text }, at) => candidates[at] && containsIp(text));
  const stems = new Set(addressed.map(({ text }) => stemOf(text)));
  // Lines such as `pve1 10.0.0.101` are headings, unless they are listed together or come last.
  const machines = lines.map(
    ({ text }) => /^\S+ [\d.]+$/.test(text) && locationKindOfLabel(firstWord(text)),
  );
  const areHeadings =
    machines.filter(Boolean).length > 1 &&
    machines.every((each, at) => !each || (candidates[at + 1] && !machines[at + 1]));
  return lines.map(({ text, depth }, at) => {
    const name = firstWord(text);
    if (!candidates[at] || /^(?:gateway|gw|dns|ntp|网关)$/i.test(name)) return false;
    if (containsIp(text)) return !(areHeadings && machines[at]);
    if (locationKindOfLabel(text)) return false;
    const isNested = lines.some((each, before) => before < at && each.depth < depth) && depth > 0;
    if (addressed.length < 2)
      return looksLikeHostName(name.replace(/^(?:k\ds|rke2)$/i, '')) || isNested;
    // Among hosts with addresses, a line such as `etcd needs snapshots` is a sentence: it has no
    // numbered name, and two more words that are no cells. Under a role's heading, it is a host.
    const heading = lines.findLast((each, before) => before < at && each.depth < depth)?.whole;
    const words = text.split(/\s+/).slice(1);
    const isProse = !/\d/.test(name) && words.filter((word) => !isCell(word)).length > 1;
    if (isProse && !hasCells(text) && !isRoleLabel(heading?.replace(/[:：]$/, '') ?? ''))
      return false;
    // Among hosts with addresses, a line such as `nuc1` is a heading.
    return (
      isNested || stems.has(stemOf(text)) || (/\d$/.test(name) && knownRolesIn(name).length > 0)
    );
  });
}
