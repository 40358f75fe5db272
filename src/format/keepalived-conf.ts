import {
  commentBlock,
  formatDecimal,
  joinFileLines,
  requireMatch,
  requirePrintable,
  UnprintableError,
  utf8Length,
} from './text.ts';

/** One line, or with a `block` the form `words { … }`. The comment is printed above it. */
export interface KeepalivedLine {
  /**
   * The keyword and its arguments. In a block of values, the first word is an address or a name
   * instead of a keyword.
   */
  readonly words: readonly [keyword: string, ...args: (string | number)[]];
  readonly block?: readonly KeepalivedLine[];
  readonly comment?: string;
}

export interface KeepalivedConf {
  readonly heading?: readonly string[];
  readonly lines: readonly KeepalivedLine[];
}

const FORMAT = 'keepalived';
// Matches a safe first word of a line. It excludes keepalived's special prefixes: `@host`
// (condition), `$NAME=` (macro) and `~SEQ` (repetition).
const FIRST_WORD = /^(?:::)?[A-Za-z0-9][A-Za-z0-9_.:/-]*$|^::\/\d+$/;
const BARE = /^[A-Za-z0-9_.:/*+=,-]+$/;
// The longest line allowed. keepalived reads lines into 1024 bytes with fgets(), and the rest would
// become a separate line.
const MAX_LINE_BYTES = 1000;

/**
 * Prints one argument, in double quotes unless it is plain. In quotes, `!` and `#` do not start a
 * comment.
 * @throws UnprintableError for what keepalived cannot quote: a double quote (no escape exists), a
 *   backslash (an escape only in scripts), a dollar (definitions are replaced in quotes too), a
 *   brace (compared after unquoting), a control character, and the empty string
 */
export function keepalivedArgument(value: string | number): string {
  if (typeof value === 'number') return formatDecimal(FORMAT, value);
  if (BARE.test(value)) return value;
  if (value === '') throw new UnprintableError(FORMAT, value, 'an empty argument');
  if (/["\\${}]/.test(value)) {
    throw new UnprintableError(FORMAT, value, 'a character that cannot be quoted');
  }
  return `"${requirePrintable(FORMAT, value)}"`;
}

/**
 * Prints a keepalived configuration, lines in the given order, ended by LF.
 * @throws UnprintableError like {@link keepalivedArgument}, for a first word that is neither a
 *   keyword nor an address, or for a line of more than 1000 bytes
 */
export function printKeepalivedConf(conf: KeepalivedConf): string {
  const lines = commentBlock(conf.heading ?? [], '!');
  for (const [index, line] of conf.lines.entries()) {
    if (index > 0 || lines.length > 0) lines.push('');
    printLine(line, '', lines);
  }
  return joinFileLines(lines);
}

function printLine(line: KeepalivedLine, indent: string, lines: string[]): void {
  if (line.comment !== undefined) lines.push(...commentBlock([line.comment], `${indent}!`));
  const [keyword, ...args] = line.words;
  requireMatch(FORMAT, keyword, FIRST_WORD, 'keyword or address');
  if (keyword === 'include') throw new UnprintableError(FORMAT, keyword, 'files are not included');
  const text = `${indent}${[keyword, ...args.map(keepalivedArgument)].join(' ')}`;
  if (utf8Length(text) > MAX_LINE_BYTES) {
    throw new UnprintableError(FORMAT, text, `a line of more than ${MAX_LINE_BYTES} bytes`);
  }
  if (line.block === undefined) {
    lines.push(text);
    return;
  }
  lines.push(`${text} {`);
  for (const child of line.block) printLine(child, `${indent}    `, lines);
  lines.push(`${indent}}`);
}
