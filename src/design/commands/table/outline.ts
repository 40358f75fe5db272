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
}

/**
 * Reads the hosts from lines such as `pve1: a, b`, from lines indented below headings, or from a
 * hosts file with comments. Undefined for any other text.
 */
export function parseHostOutline(lines: readonly string[]): readonly OutlineItem[] | undefined {
  return (
    hostsFileItems(lines) ??
    hostsUnderHeadings(withIndentedHosts(lines.filter((line) => !/^\s*(?:#|$)/.test(line))))
  );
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

/** Indents the hosts below a heading such as `Paris:`, up to the next line with a colon. */
function withIndentedHosts(lines: readonly string[]): string[] {
  let headingDepth: number | undefined;
  return lines.map((line) => {
    const isBelow = indentOf(line) === headingDepth && !/:(?:\s|$)|：/.test(line);
    if (!isBelow) headingDepth = /[:：]$/.test(line.trimEnd()) ? indentOf(line) : undefined;
    return isBelow ? ` ${line}` : line;
  });
}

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
