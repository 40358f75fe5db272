import {
  fieldsFromHeaders,
  hasUnknownHeader,
  isHeaderRow,
  mostCellsFitField,
  scoreColumns,
  type Rows,
  type Table,
} from './column-fields.ts';
import { guessColumnFields } from './guess-columns.ts';
import { isSentence } from './list-notes.ts';
import {
  isAmbiguous,
  separators,
  splitCells,
  withUnspacedRoles,
  type Separator,
} from './split-cells.ts';
import { isTotalLabel, readRoles } from './words.ts';

/** Maximum size of a pasted table. */
export const tableLimits = { characters: 1_000_000, rows: 2_000, columns: 40 } as const;

/**
 * How many rows are searched for the header. Titles, dates and group headers can come before it.
 */
export const mostTitleRows = 10;
/** How many characters at the start of a text are used to detect its format and separator. */
export const sampleLength = 20_000;

/**
 * Tries each separator and takes the one with which most cells make sense. One tab in a note does
 * not turn a CSV file into another table.
 */
export function detectSeparator(text: string): Separator {
  const end = text.length > sampleLength ? text.lastIndexOf('\n', sampleLength) : -1;
  const sample = (end > 0 ? text.slice(0, end) : text).replace(/^[^"\n]+$/gm, (line) =>
    isSentence(line) && !/\d\.\d/.test(line) ? '' : line,
  );
  if (isFromSpreadsheet(sample)) return '\t';
  let best: Separator = ',';
  let most = 0;
  let wouldSplitRole = false;
  // Tries the comma last, so that it loses a tie, if it joins roles as in `m1 master,etcd Leeds`.
  const joinsRoles = sample.match(/ [a-z-]+,[a-z-]+/gi)?.some((pair) => readRoles(pair).ok);
  const tieRank = (separator: Separator): number =>
    Number(joinsRoles === true && separator === ',');
  for (const separator of separators.toSorted((one, other) => tieRank(one) - tieRank(other))) {
    if (separator === 'blank' && wouldSplitRole) continue;
    const { rows, heads, fields } = sampleTable(sample, separator);
    // Skips a separator that leaves `|` as a cell, as spaces do in an aligned Markdown table.
    if (rows.some((row) => row.includes('|'))) continue;
    // Skips spaces that only follow the real separator, as in `cp-1, master`.
    if (rows.every(([first = '']) => /[,;]$/.test(first))) continue;
    // Skips single spaces if they give more cells than headers, because they are splitting a remark
    // into words.
    if (separator === 'blank' && best === 'blanks' && heads?.at(-1) === '') continue;
    const hosts = rows.filter(([first]) => separator !== 'blanks' || !first?.startsWith('#'));
    const count = scoreColumns(hosts, fields, heads !== undefined);
    if (count <= most) continue;
    [best, most] = [separator, count];
    wouldSplitRole = hasRoleWithSpaces(hosts, fields.indexOf('role'), separator);
  }
  return best;
}

/**
 * Whether a column of roles has a cell such as `etcd witness` before another cell. Single spaces would
 * score better by splitting it, but would shift the later cells.
 */
const hasRoleWithSpaces = (rows: Rows, column: number, separator: Separator): boolean =>
  // In an aligned table, a column full of cells such as `master dc1` is two columns.
  (!isAmbiguous(separator) || mostCellsFitField(rows, column, 'role')) &&
  rows.some((row) => row[column + 1] && withUnspacedRoles(row[column] ?? '').includes(' '));

/**
 * Whether tabs give a header, and a cell under each head in most rows. Another separator could score
 * better by splitting a cell such as `haproxy + keepalived`, but would shift the later columns.
 */
function isFromSpreadsheet(sample: string): boolean {
  const rows = splitCells(sample, '\t').filter((row) => row.length > 1);
  const head = rows.slice(0, mostTitleRows).find(isHeaderRow);
  if (head === undefined || head.length < 3 || head.includes('')) return false;
  return rows.filter((row) => row !== head && row.length === head.length).length * 2 >= rows.length;
}

/** The table in a sample, cut to the column limit, because guessing is slow for many columns. */
export function sampleTable(sample: string, separator: Separator): Table {
  return tableFromCells(
    splitCells(sample, separator).map((row) => row.slice(0, tableLimits.columns)),
  );
}

export function padRows(uneven: readonly (readonly string[])[]): string[][] {
  const width = uneven.reduce((most, row) => Math.max(most, row.length), 0);
  return uneven.map((row) => Array.from({ length: width }, (_unused, at) => row[at] ?? ''));
}

export function tableFromCells(uneven: readonly (readonly string[])[]): Table {
  const even = padRows(uneven);
  const known = even.slice(0, mostTitleRows).findIndex(isHeaderRow);
  const headAt = known < 0 && hasUnknownHeader(even) ? 0 : known;
  const heads = even[headAt];
  // If each group repeats the header below its heading, the row above the first header is one, too.
  const headings = even.filter(
    (row, at) => even[at + 1]?.join() === heads?.join() && row.filter(Boolean).length === 1,
  );
  const hasGroups = new Set(headings.map(String)).size > 1 && headings[0] === even[headAt - 1];
  // Drops totals, loopback entries, and headers that are repeated on each printed page.
  const rows = even
    .slice(hasGroups ? headAt - 1 : headAt + 1)
    .filter((row) => !isTotalRow(row) && !isLoopbackRow(row) && row.join() !== heads?.join());
  if (heads === undefined) return { rows, heads, ...guessColumnFields(rows) };
  const fields = fieldsFromHeaders(heads, rows);
  // Drops a last row that has cells only in unused columns. It is probably a total in an unknown
  // language.
  const isFooter =
    fields.includes('name') && rows.at(-1)?.every((cell, at) => !cell || !fields[at]);
  return { rows: isFooter ? rows.slice(0, -1) : rows, heads, fields };
}

/** Whether a row is a standard entry of a hosts file, such as `127.0.0.1 localhost`. */
export function isLoopbackRow(row: readonly string[]): boolean {
  return row.some((cell) => /^(?:127\.[\d.]+|::1|f[ef]0\d::\d)(?:$|\s)/.test(cell));
}

/** Whether a row is a total, such as `Total,,7`. */
function isTotalRow(row: readonly string[]): boolean {
  const [first = ''] = row.filter((cell) => cell !== '');
  return isTotalLabel(first);
}
