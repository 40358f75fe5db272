import {
  commentBlock,
  formatDecimal,
  joinFileLines,
  requireMatch,
  requirePrintable,
  UnprintableError,
} from './text.ts';

/**
 * A command line for `ExecStart=` and similar settings: an absolute path, then literal arguments.
 */
export interface SystemdCommand {
  readonly command: readonly [path: string, ...args: string[]];
  /** systemd's leading sign: `-` ignores failure, `+` runs with full privileges. */
  readonly prefix?: '-' | '+';
}

export interface SystemdEntry {
  readonly key: string;
  readonly value: string | number | boolean | SystemdCommand;
  readonly comment?: string;
}

export interface SystemdSection {
  readonly name: string;
  readonly comment?: string;
  readonly entries: readonly SystemdEntry[];
}

export interface SystemdUnit {
  readonly heading?: readonly string[];
  readonly sections: readonly SystemdSection[];
}

const FORMAT = 'systemd unit';
const NAME = /^[A-Za-z][A-Za-z0-9-]*$/;
const PATH = /^(?:\/[A-Za-z0-9_.+-]+)+$/;
const BARE = /^[A-Za-z0-9_./:=@,+-]+$/;

/**
 * Prints a plain value. Specifiers are doubled (`%` → `%%`), and the rest is unchanged, because
 * systemd keeps quotes and backslashes in such settings.
 * @throws UnprintableError for a control character, white space at either end (systemd would remove
 *   it) or a final backslash (the next line would become part of the value)
 */
export function systemdValue(text: string): string {
  requirePrintable(FORMAT, text);
  if (text !== text.trim()) throw new UnprintableError(FORMAT, text, 'white space at an end');
  if (text.endsWith('\\')) throw new UnprintableError(FORMAT, text, 'a final backslash');
  return text.replaceAll('%', '%%');
}

/**
 * Prints one argument of a command line: double quotes, with `\\`, `\"`, `$$` and `%%` for
 * characters that systemd would interpret inside them.
 * @throws UnprintableError for a control character
 */
export function systemdArgument(text: string): string {
  if (BARE.test(text)) return text;
  const escaped = requirePrintable(FORMAT, text)
    .replace(/["\\]/g, '\\$&')
    .replaceAll('%', '%%')
    .replaceAll('$', '$$$$');
  return `"${escaped}"`;
}

/**
 * Prints a unit or drop-in, sections and entries in the given order, ended by LF. Booleans become
 * `yes` and `no`, and an empty string resets a list setting.
 * @throws UnprintableError like {@link systemdValue} and {@link systemdArgument}
 */
export function printSystemdUnit(unit: SystemdUnit): string {
  const lines = commentBlock(unit.heading ?? [], '#');
  for (const section of unit.sections) {
    if (lines.length > 0) lines.push('');
    if (section.comment !== undefined) lines.push(...commentBlock([section.comment], '#'));
    lines.push(`[${requireMatch(FORMAT, section.name, NAME, 'section name')}]`);
    for (const { key, value, comment } of section.entries) {
      if (comment !== undefined) lines.push(...commentBlock([comment], '#'));
      lines.push(`${requireMatch(FORMAT, key, NAME, 'setting')}=${printSettingValue(value)}`);
    }
  }
  return joinFileLines(lines);
}

function printSettingValue(value: SystemdEntry['value']): string {
  if (typeof value === 'number') return formatDecimal(FORMAT, value);
  if (typeof value === 'boolean') return value ? 'yes' : 'no';
  if (typeof value === 'string') return systemdValue(value);
  const [path, ...args] = value.command;
  requireMatch(FORMAT, path, PATH, 'plain absolute path');
  return `${value.prefix ?? ''}${[path, ...args.map(systemdArgument)].join(' ')}`;
}
