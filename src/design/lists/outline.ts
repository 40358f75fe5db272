import { looksLikeHostName } from './column-fields.ts';
import { isRoleLabel, locationKindOfLabel } from './headings.ts';
import { hasCells, isSentence } from './list-notes.ts';
import {
  firstWord,
  containsIp,
  hostNameIn,
  markHostLines,
  outlineLines,
  withFreeTextAsComments,
  type OutlineLine,
} from './outline-lines.ts';
import { withUnspacedRoles } from './split-cells.ts';
import { fieldOfHeader, knownRolesIn } from './words.ts';

/** A line about one host in an outline or a hosts file, with the headings above it. */
export interface OutlineItem {
  readonly text: string;
  readonly headings: readonly string[];
  /** A comment that may or may not be a location. */
  readonly comment?: string;
}

/**
 * Reads the hosts from a list without a header: lines such as `pve1: a, b`, lines below headings, or
 * a hosts file with comments. Undefined for a plain table and for any other text.
 */
export function parseHostOutline(lines: readonly string[]): readonly OutlineItem[] | undefined {
  const items = hostsFileItems(lines) ?? hostsUnderHeadings(outlineLines(lines));
  const isPlain =
    items?.every(({ comment }) => !comment) &&
    withUnspacedRoles(items.map(({ text }) => text).join()) ===
      withUnspacedRoles(lines.flatMap((line) => line.trim() || []).join());
  if (isPlain) return undefined;
  return items?.map(({ text, headings, comment = '' }) =>
    locationKindOfLabel(comment)
      ? { text, headings: [...headings, comment] }
      : { text, headings, comment },
  );
}

const beginsWithAddress = (line: string): boolean => containsIp(firstWord(line));

/**
 * For each line of a hosts file, its own comment or the one above its block. Comments that name a
 * role or have more than seven words are ignored.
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
    const comment = words.length > 7 || isRoleLabel(said) ? '' : said;
    if (before.trim() === '' && (said !== '' || after.length === 0)) above = comment;
    return locationKindOfLabel(above) && !locationKindOfLabel(comment) ? above : comment || above;
  });
}

function hostsFileItems(lines: readonly string[]): OutlineItem[] | undefined {
  const hosts = lines.map((line) => line.split('#')[0]?.trim() ?? '');
  if (!hosts.every((text) => text === '' || (beginsWithAddress(text) && !/[,;]/.test(text))))
    return undefined;
  const items = hostsFileComments(lines).flatMap((comment, at) =>
    hosts[at] ? { text: hosts[at], headings: [], comment } : [],
  );
  // A single sentence groups nothing. It stays a note, unless it follows its host in the line.
  const [first, second] = new Set(items.flatMap(({ comment }) => comment || []));
  return first && (second || !isSentence(first)) ? items : undefined;
}

/** Splits `pve1: a, b` into its label and hosts. Undefined for any other line. */
function inlineGroup(line: string): { label: string; hosts: string[] } | undefined {
  const [head = '', rest = '', more] = line.split(/: |：/);
  const hosts = rest.split(/[,，、]/).flatMap((each) => each.trim() || []);
  const label = labelOf(head);
  const areHosts =
    hosts.every((each) => /^[a-z][\w.:[\]-]*(?: \(?[\d./]{7,18}\)?)?$/i.test(each)) &&
    !hosts.map(firstWord).every(isRoleLabel) &&
    (hosts.length > 1 ||
      looksLikeHostName(firstWord(rest)) ||
      locationKindOfLabel(label) ||
      isRoleLabel(label));
  if (!areHosts || more !== undefined) return undefined;
  return { label, hosts: hosts.map((each) => each.replace(/[()]/g, '')) };
}

/** The name in a heading: `pve1` in `pve1 (Dell, 64 GB):` and in `pve1 - basement`. */
const labelOf = (heading: string): string =>
  heading
    .replace(/[(（][^()（）]*[)）]|[:：]|(?<=\d| [A-Z]) (?:[-–—] .*|[\d.]{7,15}:?$)/g, '')
    .trim();

interface OpenHeading {
  readonly label: string;
  readonly depth: number;
  /** Whether the lines below are indented. Then the first line that is not ends the group. */
  readonly indents: boolean;
}

function hostsUnderHeadings(lines: readonly OutlineLine[]): OutlineItem[] | undefined {
  if (hasYamlKeys(lines)) return undefined;
  const isHost = markHostLines(lines);
  const names = new Set(
    lines.flatMap(({ text }, at) => (isHost[at] ? (hostNameIn(text) ?? []) : [])),
  );
  const items: OutlineItem[] = [];
  const titles = new Set<string>();
  let open: OpenHeading[] = [];
  let notes = 0;
  for (const [at, { whole, text, comment, depth }] of lines.entries()) {
    const group = depth < 0 ? undefined : inlineGroup(whole);
    // Leaves tables with a header, and config files, to their own readers.
    const isStructured = isHost[at]
      ? /[={}<>|"]/.test(text)
      : !group && depth >= 0 && (/[{}]/.test(whole) || hasCells(whole));
    if (isStructured || (items.length === 0 && isHeaderLine(whole))) return undefined;
    open = open.filter((each) => !each.indents || each.depth < depth);
    const headings = open.map(({ label }) => label);
    const next = lines[at + 1]?.depth ?? -1;
    const indents = depth >= 0 && next > depth;
    const label = labelOf(whole);
    if (group)
      for (const host of group.hosts)
        items.push({ text: host, headings: [...headings, group.label] });
    else if (isHost[at]) items.push({ text, comment, headings });
    else if (isNote(whole, names, indents || depth < 0)) notes += 1;
    else {
      // Of two headings in a row, the first is the outer one.
      const rank = next === depth && !isHost[at + 1] ? depth - 0.5 : depth;
      open = [...open.filter((each) => each.depth < rank), { label, depth: rank, indents }];
      if (isSentence(label) || !(indents && (/[:：]$/.test(whole) || !label.includes(' '))))
        titles.add(label);
    }
  }
  // Most items must look like hosts, because YAML and many config files are indented the same way.
  const hosts = items.filter(
    ({ text, headings }) =>
      looksLikeHostName(firstWord(text)) ||
      containsIp(text) ||
      knownRolesIn(text.replace(firstWord(text), '')).length > 0 ||
      headings.some((each) => locationKindOfLabel(each) ?? isRoleLabel(each)),
  );
  const isList = hosts.length * 2 > items.length && items.length > 1 && notes < items.length * 2;
  return isList ? withoutTitles(withFreeTextAsComments(items), titles) : undefined;
}

/**
 * Whether a line that is no host is also no heading: it names one of `hosts`, has an address, is a
 * sentence, or states a value as `Owner: Ops` does.
 * @param isMarked whether `#` or the indent of the next line makes it look like a heading
 */
function isNote(line: string, hosts: ReadonlySet<string>, isMarked: boolean): boolean {
  const label = labelOf(line);
  const [key = '', value] = line.split(/: |：/);
  const isLong = label.split(' ').length > 5 && !isMarked && !line.endsWith(':');
  return (
    isLong ||
    /[.!?。]$|\d\.\d+\.\d|.{64}/.test(label) ||
    (Boolean(value) && !fieldOfHeader(key) && !isMarked) ||
    label.split(/[^\w-]+/).some((word) => hosts.has(word))
  );
}

/** Whether several lines are settings, such as `bindPort: 6443` or a repeated `ip: 10.0.0.1`. */
function hasYamlKeys(lines: readonly OutlineLine[]): boolean {
  const seen = new Set<string>();
  const settings = lines.filter(({ whole, text }) => {
    const key = /^[a-z][A-Za-z_-]*(?=: )/.exec(whole)?.[0];
    if (key === undefined || inlineGroup(whole)) return false;
    const isSetting =
      seen.has(key) || /[A-Z_]/.test(key) || fieldOfHeader(key) || !containsIp(text);
    seen.add(key);
    return isSetting;
  });
  return settings.length > 1;
}

/** Whether a line such as `Name IP Role` is the header of a table. */
function isHeaderLine(line: string): boolean {
  const fields = new Set(line.split(/[\s,;]+/).flatMap((word) => fieldOfHeader(word) ?? []));
  return fields.size > 1 && !/[\d:：]/.test(line) && !isSentence(line);
}

/** Drops the top headings that all items share, if they are titles and not locations. */
function withoutTitles(items: OutlineItem[], titles: ReadonlySet<string>): OutlineItem[] {
  const top = items[0]?.headings[0] ?? '';
  const isTitle = items.every(
    ({ headings: [first, second] }) =>
      first === top &&
      (titles.has(top) || (second && !locationKindOfLabel(second) && !isRoleLabel(second))),
  );
  if (!isTitle || locationKindOfLabel(top) || isRoleLabel(top)) return items;
  return withoutTitles(
    items.map((each) => ({ ...each, headings: each.headings.slice(1) })),
    titles,
  );
}
