import { plainText } from './text.ts';

/**
 * Prints a table as RFC 4180 CSV, CRLF after each line. Each cell is one line of plain text (see
 * `plainText`), quoted if necessary. Spreadsheets run cells that start with = + - or @ as formulas,
 * so these get an apostrophe.
 * @throws RangeError for a row with a different number of cells than the header
 */
export function printCsv(head: readonly string[], rows: readonly (readonly string[])[]): string {
  for (const row of rows) {
    if (row.length !== head.length) {
      throw new RangeError(`a row of ${row.length} cells in a table of ${head.length}`);
    }
  }
  return [head, ...rows].map((cells) => `${cells.map(csvCell).join(',')}\r\n`).join('');
}

function csvCell(text: string): string {
  const plain = plainText(text);
  // Prefixes `'` so that spreadsheets do not run the cell as a formula. In some locales, full-width
  // signs start one too.
  const harmless = /^[=+\-@＝＋－＠]/u.test(plain) ? `'${plain}` : plain;
  return /[",]/.test(harmless) ? `"${harmless.replaceAll('"', '""')}"` : harmless;
}
