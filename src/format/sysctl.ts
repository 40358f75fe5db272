import { commentBlock, formatDecimal, joinFileLines, requireMatch } from './text.ts';

export interface SysctlSetting {
  /** The kernel parameter, such as `net.ipv4.ip_forward`. */
  readonly key: string;
  readonly value: number | string;
  readonly comment?: string;
}

const KEY = /^[a-z][a-z0-9_]*(?:[./][A-Za-z0-9_*-]+)+$/;
const VALUE = /^[A-Za-z0-9_.:,/-]+(?: [A-Za-z0-9_.:,/-]+)*$/;
const MODULE = /^[a-z][a-z0-9_-]*$/;

/**
 * Prints a file for `/etc/sysctl.d`, ended by LF. The format has no quoting, so only plain words
 * are allowed.
 * @throws UnprintableError for a key or value that is not plain
 */
export function printSysctl(
  heading: readonly string[],
  settings: readonly SysctlSetting[],
): string {
  const lines = commentBlock(heading, '#');
  for (const { key, value, comment } of settings) {
    if (comment !== undefined) lines.push(...commentBlock([comment], '#'));
    const text =
      typeof value === 'number'
        ? formatDecimal('sysctl', value)
        : requireMatch('sysctl', value, VALUE, 'kernel setting');
    lines.push(`${requireMatch('sysctl', key, KEY, 'kernel setting name')} = ${text}`);
  }
  return joinFileLines(lines);
}

/**
 * Prints a file for `/etc/modules-load.d`, one kernel module per line, ended by LF.
 * @throws UnprintableError for an invalid module name
 */
export function printModulesLoad(heading: readonly string[], modules: readonly string[]): string {
  return joinFileLines([
    ...commentBlock(heading, '#'),
    ...modules.map((name) => requireMatch('modules-load', name, MODULE, 'kernel module')),
  ]);
}
