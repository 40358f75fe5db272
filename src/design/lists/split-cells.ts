import { wideCharacter } from '../../format/text.ts';

/**
 * What can separate the cells of a row. `blanks` is for columns that are aligned with spaces, as
 * programs print them, and `blank` for lines such as `master-1 10.0.0.11`.
 */
export const separators = ['\t', ';', ',', '|', 'blanks', 'blank'] as const;
export type Separator = (typeof separators)[number];

/** Whether people also write `separator` inside a cell, as in `etcd witness` or `master,etcd`. */
export const isAmbiguous = (separator: Separator): boolean => !/[\t;|]/.test(separator);

/**
 * Removes the empty cells with which spreadsheets pad a list, so that they count towards no limit: lines
 * of only separators, and `most` or more separators at the end of a line. The numbers of the lines stay.
 */
export function withoutPadding(text: string, most: number): string {
  return text
    .replace(/(?<![,;\t])[,;\t]+(?=\r?$)/gm, (run, at: number) =>
      run.length >= most || at === 0 || text[at - 1] === '\n' ? '' : run,
    )
    .replace(/(?<![\r\n])(\r?\n)[\r\n]+$/, '$1');
}

/** Splits a text into rows of cells. Empty rows and table borders are left out. */
export function splitCells(text: string, separator: Separator): string[][] {
  const rows = separator.length === 1 ? splitCsv(text, separator) : splitAtBlanks(text, separator);
  return rows.filter((row) => row.some((cell) => cell !== '') && !isBorderRow(row));
}

/** Whether a row is only a border: `|---|:--:|`, `+------+`, or the fence of a code block. */
function isBorderRow(row: readonly string[]): boolean {
  return row.every((cell) => /^(?:[-+=:|]{2,}|`{3,}\w*)?$/.test(cell));
}

/** Writes `control plane` and `master + etcd` without spaces, so that each stays in one cell. */
export const withUnspacedRoles = (line: string): string =>
  line
    .replace(/\b(control|load) (plane|balancer)/gi, '$1-$2')
    .replace(/(?<=\S) ([+&]) (?=\S)/g, '$1');

function splitAtBlanks(text: string, separator: Separator): string[][] {
  const gap = separator === 'blanks' ? / {2,}|\t/ : /[ \t]+/;
  const lines = widenColumnGaps(text.replaceAll('\u00A0', ' ').split(/\r?\n/));
  const isAligned = separator === 'blanks';
  // In an aligned table, a comment without an address stays as one cell, because it can be a heading.
  const rows = lines.map((line) =>
    isAligned && /^#[^.:]+$/.test(line)
      ? [cleanCell(line)]
      : cleanCell((isAligned ? line : withUnspacedRoles(line)).replace(/(?:^|\s)#.*$/, ''))
          .split(gap)
          .map(cleanCell),
  );
  if (!isAligned) return rows;
  // Programs align by the number of characters. People align by eye, so a Chinese one counts twice.
  const asSeen = lines.map((line) => line.replace(new RegExp(wideCharacter, 'gu'), 'xx'));
  return restoreEmptyCells(restoreEmptyCells(rows, lines), asSeen);
}

/**
 * Restores the empty cells of a space-aligned table, by matching each cell's offset to the row with
 * the most cells.
 */
function restoreEmptyCells(rows: readonly string[][], lines: readonly string[]): string[][] {
  const starts = rows.map((row, at) =>
    Array.from(lines[at]!.matchAll(/(?<=^ ?| {2})\S/g), ({ index }) => index).slice(0, row.length),
  );
  const columns = starts.reduce((most, each) => (each.length > most.length ? each : most), []);
  const positions = new Map(columns.map((start, column) => [start, column]));
  return rows.map((row, at) => {
    const places = starts[at]!.flatMap((start) => positions.get(start) ?? []);
    if (places.length < row.length) return row;
    const cells = Array.from({ length: places.at(-1)! + 1 }, () => '');
    for (const [from, to] of places.entries()) cells[to] = row[from]!;
    return cells;
  });
}

/**
 * Doubles the space before each column of a table with underlined headers, as PowerShell prints it.
 * The longest cell is followed by only one space, which would not count as a separator.
 */
function widenColumnGaps(lines: readonly string[]): readonly string[] {
  const ruleAt = lines.slice(0, 12).findIndex((line) => /^ *-{2,}(?: +-{2,}){1,40} *$/.test(line));
  if (ruleAt < 1) return lines;
  const starts = new Set(Array.from(lines[ruleAt]!.matchAll(/ -/g), ({ index }) => index));
  const widenGaps = (line: string): string =>
    line.replace(/ /g, (space, at: number) => (starts.has(at) ? '  ' : space));
  return lines.map((line, at) => (at < ruleAt - 1 ? line : widenGaps(line)));
}

/** RFC 4180: a cell that starts with a quote ends at the next quote that is not doubled. */
function splitCsv(text: string, separator: string): string[][] {
  const rows: string[][] = [];
  let row: string[] = [];
  let at = text.startsWith('\uFEFF') ? 1 : 0;
  while (at < text.length) {
    let cell = '';
    if (text[at] === '"') {
      at += 1;
      for (; at < text.length; at += 1) {
        if (text[at] === '"') {
          if (text[at + 1] !== '"') break;
          at += 1;
        }
        cell += text[at] ?? '';
      }
      at += 1;
    }
    const from = at;
    while (at < text.length && text[at] !== separator && text[at] !== '\n' && text[at] !== '\r') {
      at += 1;
    }
    row.push(cleanCell(cell + text.slice(from, at)));
    if (text[at] === separator) {
      at += 1;
      if (at < text.length) continue;
      row.push('');
    }
    if (text[at] === '\r' && text[at + 1] === '\n') at += 1;
    at += 1;
    rows.push(row);
    row = [];
  }
  return rows;
}

/** Trims a cell and removes the apostrophe that prevents it from being a formula. */
function cleanCell(cell: string): string {
  const text = cell.replace(/^[\s\u200B\uFEFF]+|(?<![\s\u200B\uFEFF])[\s\u200B\uFEFF]+$/gu, '');
  if (/^'[=+\-@]/.test(text)) return text.slice(1);
  // PowerShell prints addresses as `{a, b}`. It shortens a long list to `{a, b...}` or `{a, b...`.
  if (/^\{[\da-f.:, ]*(?:…?\}|\.{3}|…)$/i.test(text))
    return text
      .slice(1, Math.max(text.lastIndexOf('}'), text.lastIndexOf(','), 1))
      .replace(/\.{3}|…/, '');
  // Removes Markdown bold or code markers around the cell.
  return text.replace(/^(\*\*|`)([^*`]+)\1$/, '$2');
}

/**
 * Converts box-drawing characters and the `||` of wiki headers to Markdown's `|` and `-`. Also
 * shortens a cell such as `private=10.0.0.1` to the address.
 */
export function normalizeTableBorders(text: string): string {
  return text
    .replace(/[│┃║]/g, '|')
    .replace(/[\u2500-\u257F]/g, '-')
    .replace(/\| [\w-]{1,63}=(?=\d{1,3}(?:\.\d{1,3}){3} +\|)/g, '| ')
    .replace(/^\|\|(?:[^|\n]+\|\|)+/gm, (header) => header.replaceAll('||', '|'));
}

/** Converts full-width commas or semicolons, if they separate the cells of most lines. */
export function withAsciiSeparators(text: string): string {
  const lines = text.split('\n').filter((line) => line.trim() !== '');
  const countWith = (mark: RegExp): number => lines.filter((line) => mark.test(line)).length;
  const least = Math.max(1, lines.length / 2, countWith(/[\t|,;]| {2}/));
  if (countWith(/；/) > least) return text.replaceAll('；', ';');
  return countWith(/，/) > least ? text.replaceAll('，', ',') : text;
}
