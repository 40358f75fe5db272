import {
  commentBlock,
  formatDecimal,
  joinFileLines,
  requireMatch,
  requirePrintable,
  UnprintableError,
  utf8Length,
} from './text.ts';

/**
 * Text with nginx variables (`$remote_addr`), written by the program itself. Never built from user
 * input, because nginx cannot escape a dollar.
 */
export interface NginxCode {
  readonly code: string;
}

/** One directive, or with a `block` the form `words { … }`. The comment is printed above it. */
export interface NginxDirective {
  readonly words: readonly [keyword: string, ...args: (string | number | NginxCode)[]];
  readonly block?: readonly NginxDirective[];
  readonly comment?: string;
}

export interface NginxConf {
  readonly heading?: readonly string[];
  readonly directives: readonly NginxDirective[];
}

const FORMAT = 'nginx';
const KEYWORD = /^[a-z][a-z0-9_]*$/;
const BARE = /^[A-Za-z0-9_.:/*@%+=,[\]-]+$/;
// The longest word allowed before escaping, which may double its length. nginx reads a word into a
// buffer of 4096 bytes.
const MAX_WORD_BYTES = 2000;

/**
 * Prints one literal argument, in double quotes unless it is plain. In quotes, nginx unescapes `\"`
 * and `\\`, and reads braces, semicolons and `#` as text.
 * @throws UnprintableError for a control character, a dollar (nginx would read a variable, and has
 *   no escape for it) or more than 2000 bytes
 */
export function nginxArgument(value: string | number): string {
  if (typeof value === 'number') return formatDecimal(FORMAT, value);
  if (value.includes('$')) throw new UnprintableError(FORMAT, value, 'a dollar cannot be escaped');
  if (BARE.test(value) && value.length <= MAX_WORD_BYTES) return value;
  return quoteWord(requirePrintable(FORMAT, value));
}

function quoteWithVariables(code: string): string {
  requirePrintable(FORMAT, code.replace(/[\n\t]/g, ''));
  return quoteWord(code);
}

function quoteWord(text: string): string {
  if (utf8Length(text) > MAX_WORD_BYTES) {
    throw new UnprintableError(FORMAT, text, `more than ${MAX_WORD_BYTES} bytes in one word`);
  }
  const escaped = text.replace(/["\\]/g, '\\$&').replaceAll('\n', '\\n').replaceAll('\t', '\\t');
  return `"${escaped}"`;
}

/**
 * Prints an nginx configuration, directives in the given order, ended by LF.
 * @throws UnprintableError like {@link nginxArgument}, or for an invalid keyword
 */
export function printNginxConf(conf: NginxConf): string {
  const lines = commentBlock(conf.heading ?? [], '#');
  if (lines.length > 0) lines.push('');
  printDirectives(conf.directives, '', lines);
  return joinFileLines(lines);
}

function printDirectives(
  directives: readonly NginxDirective[],
  indent: string,
  lines: string[],
): void {
  for (const directive of directives) {
    if (directive.comment !== undefined) {
      lines.push(...commentBlock([directive.comment], `${indent}#`));
    }
    const [keyword, ...args] = directive.words;
    const words = [requireMatch(FORMAT, keyword, KEYWORD, 'directive')];
    for (const arg of args) {
      words.push(typeof arg === 'object' ? quoteWithVariables(arg.code) : nginxArgument(arg));
    }
    const text = `${indent}${words.join(' ')}`;
    if (directive.block === undefined) {
      lines.push(`${text};`);
    } else {
      lines.push(`${text} {`);
      printDirectives(directive.block, `${indent}    `, lines);
      lines.push(`${indent}}`);
    }
  }
}
