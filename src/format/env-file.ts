import {
  commentBlock,
  formatDecimal,
  joinFileLines,
  requireMatch,
  requirePrintable,
} from './text.ts';

export interface EnvVariable {
  readonly name: string;
  readonly value: string | number | boolean;
  readonly comment?: string;
}

export interface EnvFile {
  readonly heading?: readonly string[];
  readonly variables: readonly EnvVariable[];
}

const FORMAT = 'environment file';
const NAME = /^[A-Za-z_][A-Za-z0-9_]*$/;
const BARE = /^[A-Za-z0-9_./:@%+=,-]+$/;

/**
 * Prints one value so that systemd's `EnvironmentFile=` and `sh` read it alike. Uses double quotes
 * with the four escapes `\"`, `\\`, `` \` `` and `\$`. Older systemd versions also unescape
 * backslashes in single quotes, so those would be ambiguous.
 * @throws UnprintableError for a control character, including a newline
 */
export function envValue(value: string): string {
  if (BARE.test(value)) return value;
  return `"${requirePrintable(FORMAT, value).replace(/["\\`$]/g, '\\$&')}"`;
}

/**
 * Prints an environment file, one `NAME=value` per line in the given order, ended by LF.
 * @throws UnprintableError like {@link envValue}, or for a name that a shell would reject
 */
export function printEnvFile(file: EnvFile): string {
  const lines = commentBlock(file.heading ?? [], '#');
  for (const { name, value, comment } of file.variables) {
    if (comment !== undefined) lines.push(...commentBlock([comment], '#'));
    const text = typeof value === 'number' ? formatDecimal(FORMAT, value) : envValue(String(value));
    lines.push(`${requireMatch(FORMAT, name, NAME, 'variable name')}=${text}`);
  }
  return joinFileLines(lines);
}
