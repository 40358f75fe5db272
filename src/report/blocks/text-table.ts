import { wideCharacter } from '../../format/text.ts';

/**
 * Aligns rows in columns with two spaces between them. Lines have no trailing spaces. East Asian
 * characters count as two columns, as in a terminal.
 */
export function textTable(rows: readonly (readonly string[])[]): string {
  const columns = Math.max(0, ...rows.map((row) => row.length));
  const widths = Array.from({ length: columns }, (_, at) =>
    Math.max(...rows.map((row) => printedWidth(row[at] ?? ''))),
  );
  return rows
    .map((row) =>
      row
        .map((cell, at) => cell + ' '.repeat((widths[at] ?? 0) - printedWidth(cell)))
        .join('  ')
        .trimEnd(),
    )
    .join('\n');
}

/** The columns that a text takes in a terminal. */
export function printedWidth(text: string): number {
  let width = 0;
  for (const character of text) width += wideCharacter.test(character) ? 2 : 1;
  return width;
}
