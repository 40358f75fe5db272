import { groupBy } from '../model/utils/group-by.ts';
import type { Table } from './column-fields.ts';
import { isRoleLabel } from './headings.ts';
import { isRemarkOnHosts, isSentence, plainLine } from './list-notes.ts';
import { vipInLine } from './vip-rows.ts';
import { isTotalLabel, locationInCell, placeFields } from './words.ts';

/** The words of a text in lower case and without a plural s. An address stays one word. */
const wordsIn = (text: string): string[] =>
  text
    .normalize('NFKC')
    .toLowerCase()
    .replaceAll('同上', ' ')
    .match(/[\p{L}\p{N}]+(?:\.[\p{L}\p{N}]+)*/gu)
    ?.map((word) => word.replace(/(?<=\p{L}{2})s$/u, '')) ?? [];

/** Matches a code fence, and the standard entries of a hosts file. */
const fixedLine = /^\s*(?:```\w*\s*$|(?:127\.[\d.]+|::1|f[ef]0\d::\d)\s)/;

const kindOfLocation =
  /(?<![a-z])(?:region|zone|az|site|dc|data ?cent(?:er|re)|location|building|room|hall|rack|cabinet|hypervisor|esxi?|pve|switch|power|ups|storage|datastore|san|nas)(?:e?s)?(?![a-z])|地域|可用区|机房|数据中心|机[柜架]|宿主机|物理机|交换机|电源|存储/i;

/** Matches the words, besides an address, of a line that only states the VIP. */
const vipWord =
  /^(?:the|i|is|on|at|api|apiserver|server|k8s|kubernete|kube|vip|keepalived|virtual|floating|ip|addres|endpoint|control|plane|cluster|ha|master|虚拟ip|虚拟|高可用|[\d.]+|[\da-f]{1,4})$/;

/**
 * The numbers of the lines of `text` that say more than `table` has. It compares the finished table
 * with the text, so it does not matter which step of reading has dropped a word.
 */
export function looseLinesOf(table: Table, text: string): number[] {
  const isInTable = createLineMatcher(table);
  const lines = text.split(/\r\n?|\n/);
  const loose = lines.flatMap((line, at) =>
    isInTable(plainLine(line)) || hasKnownForm(line, at, lines) ? [] : at + 1,
  );
  const first = lines.findIndex((line) => wordsIn(line)[0]);
  return loose[0] === first + 1 && isPlainTitle(lines[first]!, table) ? loose.slice(1) : loose;
}

/** Returns a test for whether one row has all words of a line, or the rows that the line names do. */
function createLineMatcher({ heads = [], fields, rows, writtenRows = [] }: Table) {
  const all = [heads, ...rows, ...writtenRows].map((row) => new Set(wordsIn(row.join(' '))));
  const rowsWithWord = groupBy(
    all.flatMap((words) => Array.from(words, (word) => ({ word, words }))),
    ({ word }) => word,
  );
  const rowsByName = new Map(rows.map((row, at) => [row[fields.indexOf('name')], all[at + 1]!]));
  return (line: string): boolean => {
    const words = wordsIn(line);
    const [rarest] = words
      .map((word) => rowsWithWord.get(word) ?? [])
      .toSorted((one, other) => one.length - other.length);
    if (rarest?.some((row) => words.every((word) => row.words.has(word))) ?? true) return true;
    const named = line.split(/[^\w.-]+/).flatMap((name) => rowsByName.get(name) ?? []);
    return words.every((word) => named.some((row) => row.has(word)));
  };
}

/** Whether a line is a heading such as “Workers”, a total, a fixed line, or only states the VIP. */
function hasKnownForm(line: string, at: number, lines: readonly string[]): boolean {
  const [first = '', ...rest] = wordsIn(line);
  const [, , dnsName] = vipInLine(line, at, lines) ?? [];
  return (
    fixedLine.test(line) ||
    (/^[\p{L} +-]+:?$/u.test(plainLine(line)) && isRoleLabel(plainLine(line))) ||
    (isTotalLabel(first) &&
      rest.every((word) => /^\d|^(?:[gt]i?b|v?cpu|core|host|vm)$/.test(word))) ||
    (vipInLine(line, at, lines) !== undefined &&
      wordsIn(line.replace(dnsName ?? '', '')).every((word) => vipWord.test(word)))
  );
}

/**
 * Whether the first line of a list is only a title. It names no host, no address, no kind of location,
 * no shared machine or state, and none of several locations. Above a list without locations, a sentence may say where the hosts run.
 */
function isPlainTitle(line: string, { rows, fields }: Table): boolean {
  const title = ` ${wordsIn(line).join(' ')} `;
  const cellsOf = (field: Table['fields'][number]) =>
    rows.flatMap((row) => locationInCell('zone', row[fields.indexOf(field)]) || []);
  const locations = placeFields.map(cellsOf).filter((cells) => new Set(cells).size > 1);
  const hosts = cellsOf('name').map((name) => name.split('.')[0]!);
  return (
    !(isSentence(plainLine(line)) && (locations.length === 0 || /[.。]\s*$/.test(line))) &&
    !kindOfLocation.test(line) &&
    !isRemarkOnHosts(line) &&
    !/\d(?:\.\d{1,3}){3}/.test(line) &&
    ![...hosts, ...locations.flat()].some((name) => title.includes(` ${wordsIn(name).join(' ')} `))
  );
}
