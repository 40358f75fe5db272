import {
  commentBlock,
  formatDecimal,
  joinFileLines,
  requireMatch,
  requirePrintable,
  UnprintableError,
} from './text.ts';

/** One directive: its keyword and arguments. The comment is printed above it. */
export interface HaproxyDirective {
  readonly words: readonly [keyword: string, ...args: (string | number)[]];
  readonly comment?: string;
}

export interface HaproxySection {
  readonly kind: 'global' | 'defaults' | 'frontend' | 'backend' | 'listen' | 'peers' | 'resolvers';
  /**
   * The section's name, of letters, digits and `-_.:`. Absent for `global`, optional for
   * `defaults`.
   */
  readonly name?: string;
  readonly comment?: string;
  readonly directives: readonly HaproxyDirective[];
}

export interface HaproxyCfg {
  readonly heading?: readonly string[];
  readonly sections: readonly HaproxySection[];
}

const FORMAT = 'haproxy';
// Matches a directive's keyword. It never starts with a dot, because `.if`, `.notice` and others
// belong to HAProxy's preprocessor.
const KEYWORD = /^[a-z][a-z0-9_-]*$/;
const NAME = /^[A-Za-z0-9_.:-]+$/;
const BARE = /^[A-Za-z0-9_.:/*@%+=,!<>()[\]{}-]+$/;
// MAX_LINE_ARGS of HAProxy. It drops further words with only a warning.
const MAX_WORDS = 64;

/**
 * Quotes one argument. HAProxy takes every character in single quotes literally, but expands
 * `$NAME` in double quotes. For a single quote itself, the quotes are closed and reopened (`'\''`).
 * @throws UnprintableError for a control character, and for the empty string, at which HAProxy
 *   stops reading the line
 */
export function haproxyArgument(value: string | number): string {
  if (typeof value === 'number') return formatDecimal(FORMAT, value);
  if (BARE.test(value)) return value;
  if (value === '') throw new UnprintableError(FORMAT, value, 'an empty argument');
  return `'${requirePrintable(FORMAT, value).replaceAll("'", "'\\''")}'`;
}

/**
 * Prints an HAProxy configuration, sections and directives in the given order, ended by LF.
 * @throws UnprintableError for an invalid keyword or name, an argument that {@link haproxyArgument}
 *   rejects, or more words than HAProxy reads from a line
 */
export function printHaproxyCfg(cfg: HaproxyCfg): string {
  const lines = commentBlock(cfg.heading ?? [], '#');
  for (const section of cfg.sections) {
    if (lines.length > 0) lines.push('');
    lines.push(...commentBlock(section.comment === undefined ? [] : [section.comment], '#'));
    lines.push(sectionLine(section));
    for (const directive of section.directives) {
      if (directive.comment !== undefined)
        lines.push(...commentBlock([directive.comment], '    #'));
      lines.push(`    ${directiveLine(directive)}`);
    }
  }
  return joinFileLines(lines);
}

function sectionLine(section: HaproxySection): string {
  if (section.name === undefined) return section.kind;
  return `${section.kind} ${requireMatch(FORMAT, section.name, NAME, 'section name')}`;
}

function directiveLine(directive: HaproxyDirective): string {
  const [keyword, ...args] = directive.words;
  if (directive.words.length > MAX_WORDS) {
    throw new UnprintableError(FORMAT, keyword, `more than ${MAX_WORDS} words on a line`);
  }
  requireMatch(FORMAT, keyword, KEYWORD, 'keyword');
  return [keyword, ...args.map(haproxyArgument)].join(' ');
}
