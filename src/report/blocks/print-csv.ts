import type { Language } from '../../design/model/message.ts';
import { printCsv } from '../../format/csv.ts';
import type { TableBlock } from './block.ts';
import { plainInline, type Inline } from './inline.ts';

/** Prints a table as CSV. */
export function printCsvTable({ head, rows }: TableBlock, language: Language): string {
  // A no-break space is only for the layout, and a search in a spreadsheet would miss it.
  const print = (cells: readonly Inline[]): string[] =>
    cells.map((cell) => plainInline(cell, language).replaceAll('\u00A0', ' '));
  const csv = printCsv(print(head), rows.map(print));
  // Adds a byte order mark to non-ASCII text, because Excel would otherwise not read it as UTF-8.
  return /\P{ASCII}/u.test(csv) ? `\uFEFF${csv}` : csv;
}
