/**
 * What can separate the cells of a row. `blanks` is for columns that are aligned with spaces, as
 * programs print them, and `blank` for lines such as `master-1 10.0.0.11`.
 */
export const separators = ['\t', ';', ',', '|', 'blanks', 'blank'] as const;
export type Separator = (typeof separators)[number];

/** Splits a text into rows of cells. Rows without content, and lines that only draw, are left out. */
export function splitCells(text: string, separator: Separator): string[][] {
  const rows =
    separator.length === 1 ? splitQuoted(text, separator) : splitAtBlanks(text, separator);
  return rows.filter((row) => row.some((cell) => cell !== '') && !isDrawn(row));
}

/** `|---|:--:|`, `+------+`, or the fence around a code block. */
function isDrawn(row: readonly string[]): boolean {
  return row.every((cell) => /^(?:[-+=:|]{2,}|`{3,}\w*)?$/.test(cell));
}

function splitAtBlanks(text: string, separator: Separator): string[][] {
  const gap = separator === 'blanks' ? / {2,}|\t/ : /[ \t]+/;
  const lines = withWideGaps(text.replaceAll('\u00A0', ' ').split(/\r?\n/));
  const rows = lines.map((line) =>
    clean(line.replace(/(?:^|\s)#.*$/, ''))
      .split(gap)
      .map(clean),
  );
  return separator === 'blanks' ? withEmptyCells(rows, lines) : rows;
}

/** Inserts the empty cells of each row whose cells all start where those of the fullest row do. */
function withEmptyCells(rows: readonly string[][], lines: readonly string[]): string[][] {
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
 * Widens the gaps of a table whose heads are underlined, as PowerShell prints it. The longest cell of
 * a column leaves only one space, which could also be inside a cell.
 */
function withWideGaps(lines: readonly string[]): readonly string[] {
  const ruleAt = lines.slice(0, 12).findIndex((line) => /^ *-{2,}(?: +-{2,}){1,40} *$/.test(line));
  if (ruleAt < 1) return lines;
  const starts = new Set(Array.from(lines[ruleAt]!.matchAll(/ -/g), ({ index }) => index));
  const widened = (line: string): string =>
    line.replace(/ /g, (space, at: number) => (starts.has(at) ? '  ' : space));
  return lines.map((line, at) => (at < ruleAt - 1 ? line : widened(line)));
}

/** RFC 4180: a cell that starts with a quote ends at the next quote that is not doubled. */
function splitQuoted(text: string, separator: string): string[][] {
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
    row.push(clean(cell + text.slice(from, at)));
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
function clean(cell: string): string {
  const text = cell.replace(/^[\s\u200B\uFEFF]+|(?<![\s\u200B\uFEFF])[\s\u200B\uFEFF]+$/gu, '');
  if (/^'[=+\-@]/.test(text)) return text.slice(1);
  // PowerShell prints addresses as `{a, b}`. It shortens a long list to `{a, b...}` or `{a, b...`.
  if (/^\{[\da-f.:, ]*(?:…?\}|\.{3}|…)$/i.test(text))
    return text
      .slice(1, Math.max(text.lastIndexOf('}'), text.lastIndexOf(','), 1))
      .replace(/\.{3}|…/, '');
  // Bold text and code in a Markdown table.
  return text.replace(/^(\*\*|`)([^*`]+)\1$/, '$2');
}

/**
 * Writes the lines of a drawn box, and the `||` of a header in wiki markup, as Markdown does. A cell
 * such as `private=10.0.0.1` loses the name of its network.
 */
export function withPlainBars(text: string): string {
  return text
    .replace(/[│┃║]/g, '|')
    .replace(/[\u2500-\u257F]/g, '-')
    .replace(/\| [\w-]{1,63}=(?=\d{1,3}(?:\.\d{1,3}){3} +\|)/g, '| ')
    .replace(/^\|\|(?:[^|\n]+\|\|)+/gm, (header) => header.replaceAll('||', '|'));
}
