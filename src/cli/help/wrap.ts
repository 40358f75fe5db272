import { printedWidth } from '../../report/blocks/text-table.ts';

/**
 * Matches one unit for line wrapping: a word or Chinese character, with trailing spaces and
 * punctuation that must not begin a line.
 */
const unbreakable =
  /(?:[（“]?\p{Script=Han}|[^ ，。、；：）”\p{Script=Han}]+|[ ，。、；：）”])[，。、；：）”]* */gu;

/** Also matches a whole command: one in quotes, or one that follows a colon and ends the text. */
const unbreakableOrCommand = new RegExp(
  `[“\`]quorate [^”\`]*[”\`][,.，。]? *|(?<=[:：] ?)quorate .*$|${unbreakable.source}`,
  'gu',
);

/** The maximum width of text in a terminal, and the width of help text in a pipe. */
export const mostColumns = 100;

/** Like {@link wrapAfterPrefix}, but keeps each command on one line, so that it can be pasted. */
export const wrapOutsideCommands = (start: string, text: string, columns: number): string[] =>
  wrapAfterPrefix(start, text, columns, unbreakableOrCommand);

/** Wraps `text` after the prefix `start`. Later lines are indented by the prefix's width. */
export function wrapAfterPrefix(
  start: string,
  text: string,
  columns: number,
  units = unbreakable,
): string[] {
  const indent = ' '.repeat(printedWidth(start));
  const lines = [start];
  for (const [part] of text.matchAll(units)) {
    const line = lines.pop() ?? '';
    const fits =
      printedWidth(line) === indent.length || printedWidth(line + part.trimEnd()) <= columns;
    lines.push(...(fits ? [line + part] : [line, indent + part]));
  }
  return lines.map((line) => line.trimEnd());
}

/**
 * Formats names and wrapped descriptions as two columns. A name that is too long gets its own line.
 * Line breaks in a description stay.
 */
export function wrappedRows(
  rows: readonly (readonly [string, string])[],
  columns: number,
  names: readonly string[] = rows.map(([name]) => name),
): string[] {
  const width = Math.min(
    Math.max(0, ...names.map(({ length }) => length)),
    Math.floor(columns / 3),
  );
  const indent = ' '.repeat(width + 4);
  return rows.flatMap(([name, meaning]) => {
    const fits = name.length <= width;
    const start = fits ? `  ${name.padEnd(width)}  ` : indent;
    const lines = meaning
      .split('\n')
      .flatMap((line, at) => wrapAfterPrefix(at === 0 ? start : indent, line, columns));
    return fits ? lines : [`  ${name}`, ...lines];
  });
}
