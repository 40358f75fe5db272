import { ipFamily } from '../model/network/ip.ts';
import { localizedTexts, message, type Message } from '../model/message.ts';
import {
  isHeaderRow,
  looksLikeHostName,
  mostCellsFitField,
  type Rows,
  type Table,
} from './column-fields.ts';
import {
  countAddressRows,
  type HeadedTable,
  isTableOfHosts,
  joinPageTables,
  markdownTables,
} from './page-tables.ts';
import { guessColumnFields } from './guess-columns.ts';
import { applyHeadingRows, copyHeadingsIntoRows } from './headings.ts';
import { splitSentences, plainLine } from './list-notes.ts';
import { looseLinesOf } from './loose-lines.ts';
import { expandDittoMarks } from './merged-cells.ts';
import { parseHostOutline } from './outline.ts';
import {
  withoutPadding,
  splitCells,
  normalizeTableBorders,
  withAsciiSeparators,
} from './split-cells.ts';
import {
  detectSeparator,
  isLoopbackRow,
  mostTitleRows,
  padRows,
  sampleLength,
  sampleTable,
  tableFromCells,
  tableLimits,
} from './table-from-cells.ts';
import { vipInLine, type StatedVip } from './vip-rows.ts';
import { withNormalizedRows } from './whole-rows.ts';
import { fieldOfHeader, exportedTableFields, readRoles } from './words.ts';

const texts = localizedTexts({
  empty: 'No rows found. Copy the rows from a spreadsheet, including all their columns.',
  prose:
    'This looks like prose, not a host list. Enter one host per line with its name, role and site, such as “cp-1, master, Paris”.',
  pods: 'This is a pod list, not a host list. Use the output of “kubectl get nodes -o wide”.',
  several: 'This text contains several tables that list masters. Paste only one of them.',
  tooManyRows: 'The list has more than {rows} rows. Paste it in parts.',
  tooManyColumns:
    'The list has more than {columns} non-empty columns. Remove the ones you do not need.',
  tooLong:
    'The list has more than {characters} characters. Remove the columns that are not needed.',
  tooLongLine:
    'A line in the list is longer than {line} characters. Put each host on its own line.',
});

/** Whether Quorate itself wrote the table. Then empty cells are really empty, not merged. */
export function isQuorateTable({ heads, isFromConfig }: Table): boolean {
  return (
    isFromConfig ??
    heads?.join() === exportedTableFields((field) => heads?.includes(field) === true).join()
  );
}

export type TableReading =
  | { readonly ok: true; readonly table: Table }
  | { readonly ok: false; readonly message: Message };

/** Reads rows as people copy, export, print or type them, whatever separates their cells. */
export function readTable(given: string): TableReading {
  const text = withoutPadding(withoutSecondCopy(given), tableLimits.columns);
  if (text.length > tableLimits.characters)
    return overLimit(
      text.split('\n', tableLimits.rows + 1)[tableLimits.rows] ? 'tooManyRows' : 'tooLong',
    );
  if (text.split(/[\r\n]/).some((line) => line.length > sampleLength))
    return overLimit('tooLongLine');
  const reading = readRows(text);
  if (!reading.ok) return reading;
  const looseLines = looseLinesOf(reading.table, normalizeTableBorders(text));
  return looseLines[0] ? { ok: true, table: { ...reading.table, looseLines } } : reading;
}

const overLimit = (limit: Extract<keyof typeof texts, `too${string}`>): TableReading => ({
  ok: false,
  message: message(texts[limit], { ...tableLimits, line: sampleLength }),
});

function readRows(given: string): TableReading {
  const tooLong = overLimit('tooManyRows');
  const text = splitSentences(
    withAsciiSeparators(normalizeTableBorders(given.replaceAll('\u00A0', ' '))),
  );
  if (/\bREADY +STATUS +RESTARTS\b/.test(text)) return { ok: false, message: message(texts.pods) };
  const lines = text.split('\n');
  // A row can take several lines, with line breaks in its cells.
  if (lines.filter((line) => /\w/.test(line)).length > tableLimits.rows * 5) return tooLong;
  const stated = lines.map(vipInLine);
  const vips = stated.filter((vip) => vip !== undefined);
  const rest = lines.filter((_line, at) => !stated[at]).join('\n');
  const outline = tableOfOutline(rest, vips);
  const prose = { ok: false, message: message(texts.prose) } as const;
  if (outline && hasHostsInSentences(outline, rest)) return prose;
  if (outline)
    return outline.rows.length > tableLimits.rows ? tooLong : { ok: true, table: outline };
  const separator = detectSeparator(rest);
  const rows = withoutEmptyColumns(splitCells(rest, separator));
  if (rows.length === 0) return { ok: false, message: message(texts.empty) };
  if (rows.length > tableLimits.rows + mostTitleRows) return tooLong;
  if (rows.some((row) => row.length > tableLimits.columns)) return overLimit('tooManyColumns');
  const marked = markdownHostTables(text, vips);
  const tables = marked[0] ? marked : tablesBelowHeaders(rows, vips);
  const joined = tables[0] && joinPageTables(tables);
  if (tables[0] && !joined) return { ok: false, message: message(texts.several) };
  const table = joined ?? normalizedTableOf(rows, vips);
  if (table.rows.length > tableLimits.rows) return tooLong;
  if (table.heads === undefined && (isProse(text) || hasHostsInSentences(table, rest)))
    return prose;
  if (table.rows.length === 0) return { ok: false, message: message(texts.empty) };
  return { ok: true, table };
}

/** Drops the empty columns of a table that is too wide with them. Otherwise their numbers stay. */
function withoutEmptyColumns(rows: Rows): Rows {
  if (rows.every((row) => row.length <= tableLimits.columns)) return rows;
  const filled = new Set(rows.flatMap((row) => row.flatMap((cell, at) => (cell ? at : []))));
  return rows.map((row) => row.filter((_cell, at) => filled.has(at)));
}

/** The first half of a text that was pasted twice. Any other text is returned whole. */
function withoutSecondCopy(text: string): string {
  const half = text.slice(0, text.length / 2);
  return new Set(half.trim().split('\n')).size > 1 && half + half === text ? half : text;
}

/** Whether a line lists three addresses, as in a chat, and the table has no row for each of them. */
function hasHostsInSentences({ rows, fields }: Table, text: string): boolean {
  const listed = rows.map((row) => row[fields.indexOf('address')]).join();
  return text.split('\n').some((line) => {
    const addresses = line.match(/\d{1,3}(?:\.\d{1,3}){3}/g) ?? [];
    const isEnumeration = /\d(?: and |、)/.test(line) && addresses.length > 2;
    return isEnumeration && addresses.some((each) => !listed.includes(each));
  });
}

/** Whether a text counts its hosts, as in “Paris: 2 masters”, instead of naming them. */
function isProse(text: string): boolean {
  const counted =
    /(?<![\w.-])(?:\d{1,3}|two|three|five)(?: ?[x×台个] ?| )(\p{L}{2,20}(?:[ -]planes?)?)(?![\w-])/giu;
  return (
    !/\t|[{=]|\d\.\d{1,3}\.\d{1,3}\.\d|^[a-z][a-z.-]{0,60}\d{1,4}[ ,;]/m.test(text) &&
    [...text.matchAll(counted)].some(
      ([whole, word = '']) => /s$|[台个]/i.test(whole) && readRoles(word).ok,
    )
  );
}

/** Why a text that is meant as a list of hosts cannot be read. Undefined for any other text. */
export function whyNoHostList(text: string): Message | undefined {
  const reading = readTable(text);
  if (reading.ok) return undefined;
  const start = text.slice(0, sampleLength).split('\n', 20).join('\n');
  const { fields, heads } = sampleTable(start, detectSeparator(start));
  const isMeant =
    fields.includes('name') &&
    (fields.includes('role') || (heads !== undefined && fields.includes('address')));
  return isMeant || isProse(start) ? reading.message : undefined;
}

function tableOfOutline(text: string, vips: readonly StatedVip[]): Table | undefined {
  const lines = text.split(/\r\n?|\n/);
  const items = lines.length > tableLimits.rows ? undefined : parseHostOutline(lines);
  if (items === undefined || items.length > tableLimits.rows) return undefined;
  const separator = detectSeparator(items.map((each) => each.text).join('\n'));
  const hosts = items
    .map((each) => ({ ...each, row: splitCells(each.text, separator)[0] ?? [] }))
    .filter(({ row }) => !isLoopbackRow(row));
  if (hosts.length === 0 || hosts.some(({ row }) => row.length > tableLimits.columns))
    return undefined;
  const hasComments = hosts.some(({ comment }) => comment);
  const cells = padRows(hosts.map(({ row }) => row));
  const rows = hasComments ? cells.map((row, at) => [...row, hosts[at]?.comment ?? '']) : cells;
  const guessed = guessColumnFields(cells);
  const fields = [...guessed.fields, ...(hasComments ? [null] : [])];
  const commentHead = text.includes('#') ? '#' : 'remarks';
  const heads = fields.map((field, at) => field ?? (at === cells[0]?.length ? commentHead : ''));
  const table = copyHeadingsIntoRows(
    { ...guessed, rows, heads, fields },
    hosts.map(({ headings }) => headings),
  );
  return withNormalizedRows(table, vips);
}

/** Whether each line is only the name of a host. */
function isListOfNames(rows: readonly (readonly string[])[]): boolean {
  return (
    rows.length > 1 &&
    rows.every(([name = '', ...more]) => more.length === 0 && looksLikeHostName(name))
  );
}

/** Whether a text is a table and not prose: it has headers, columns of names, or only host names. */
export function looksLikeTable(text: string, reading = readTable(text)): boolean {
  if (!reading.ok) return false;
  const { rows, heads, fields } = reading.table;
  if (isListOfNames(rows)) return true;
  const names = fields.indexOf('name');
  if (fields.length < 2 || names < 0) return false;
  // If the table has a header, numeric names such as `50-51` are accepted too.
  const areNumbers = heads !== undefined && rows.every((row) => /^\d+-\d+$/.test(row[names] ?? ''));
  if (!areNumbers && !mostCellsFitField(rows, names, 'name')) return false;
  const hasRoles =
    fields.includes('role') && rows.every((row) => looksLikeHostName(row[names] ?? ''));
  return heads !== undefined || hasRoles || fields.includes('address') || text.includes('\t');
}

/** Whether a text has an address, two names such as `cp-1`, or columns, so that it can be a list. */
export function mayListHosts(text: string): boolean {
  const words = text.slice(0, sampleLength).split(/[^\w.-]+/);
  const names = words.filter((word) => /\d$/.test(word) && looksLikeHostName(word));
  return names.length > 1 || words.some((word) => ipFamily(word)) || looksLikeTable(text);
}

/**
 * The Markdown tables that list hosts. Empty if a row with an address is not under a recognised
 * header.
 */
function markdownHostTables(page: string, vips: readonly StatedVip[]): HeadedTable[] {
  // Skips a page with code blocks, because each of its parts is imported separately.
  const parts = page.includes('```') ? [] : markdownTables(page);
  const tabled = parts.map(({ text }) => text).join('\n');
  if (parts.length === 0 || countAddressRows(tabled) < countAddressRows(page)) return [];
  const tables = parts
    .map(({ text, heading }) => ({ heading, rows: splitCells(text, '|') }))
    .filter(({ rows }) => rows.every((row) => row.length <= tableLimits.columns))
    .map(({ heading, rows }, at) => ({ ...normalizedTableOf(rows, at ? [] : vips), heading }));
  const hasAddressesButNoHeader = ({ heads, rows }: Table): boolean =>
    heads === undefined && rows.flat().some((cell) => ipFamily(cell) !== undefined);
  const lists = tables.filter((table) => table.heads !== undefined && isTableOfHosts(table));
  // Ignores a single host table that follows other tables, as in a bundle's README. That page is
  // not a host list.
  const isQuoted = lists.length === 1 && lists[0] !== tables[0];
  return isQuoted || tables.some(hasAddressesButNoHeader) ? [] : lists;
}

/** The tables of a text in which a row is another header than the first. Empty for a single table. */
function tablesBelowHeaders(rows: Rows, vips: readonly StatedVip[]): HeadedTable[] {
  const starts = [...rows.keys()].filter(
    (at) =>
      new Set(rows[at]!.map(fieldOfHeader).filter(Boolean)).size > 1 && isHeaderRow(rows[at]!),
  );
  const heads = starts.map((at) => rows[at]!.filter(Boolean).join());
  if (new Set(heads).size < 2 || starts[0]! >= mostTitleRows) return [];
  const headingAbove = (at = 0): string | undefined => {
    const [cell, second] = rows[at - 1]?.filter(Boolean) ?? [];
    return second ? undefined : cell;
  };
  const tables = starts.map((start, n) => {
    const next = starts[n + 1];
    const own = rows.slice(start, next && headingAbove(next) ? next - 1 : next);
    const heading = plainLine(headingAbove(start) ?? '').replace(/[:：]$/, '');
    return { ...normalizedTableOf(own, n ? [] : vips), heading };
  });
  return tables.every(({ rows: own }) => own[0]) ? tables.filter(isTableOfHosts) : [];
}

function normalizedTableOf(rows: Rows, vips: readonly StatedVip[]): Table {
  const table = tableFromCells(expandDittoMarks(rows));
  return isQuorateTable(table) ? table : withNormalizedRows(applyHeadingRows(table), vips);
}
