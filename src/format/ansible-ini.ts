import { commentBlock, formatDecimal, joinFileLines, requireMatch } from './text.ts';

/** One variable. Ansible reads values as Jinja templates, so only plain words are allowed. */
export interface AnsibleVariable {
  readonly name: string;
  readonly value: string | number;
  readonly comment?: string;
}

export interface AnsibleHost {
  /** An address or a host name, as Ansible connects to it. */
  readonly name: string;
  readonly variables?: readonly AnsibleVariable[];
}

export type AnsibleSection = { readonly comment?: string } & (
  | { readonly group: string; readonly hosts: readonly AnsibleHost[] }
  | { readonly group: string; readonly variables: readonly AnsibleVariable[] }
);

export interface AnsibleIni {
  readonly heading?: readonly string[];
  readonly sections: readonly AnsibleSection[];
}

const FORMAT = 'ansible inventory';
const GROUP = /^[A-Za-z_][A-Za-z0-9_]*$/;
const VARIABLE = /^[A-Za-z_][A-Za-z0-9_]*$/;
const HOST = /^[A-Za-z0-9](?:[A-Za-z0-9.:-]*[A-Za-z0-9])?$/;
// Matches a safe value: no quotes, braces, percent signs, hashes or spaces, which INI, shlex or
// Jinja could read as syntax.
const WORD = /^[A-Za-z0-9._:/,-]*$/;

/**
 * Prints an inventory in Ansible's INI format, sections in the given order, ended by LF. Text
 * values are quoted, so that Ansible does not read versions or numbers as anything but text.
 * @throws UnprintableError for an invalid group, host or variable name, or a value with a character
 *   that INI, shlex or Jinja could read as syntax
 */
export function printAnsibleIni(inventory: AnsibleIni): string {
  const lines = commentBlock(inventory.heading ?? [], '#');
  for (const section of inventory.sections) {
    if (lines.length > 0) lines.push('');
    lines.push(...commentBlock(section.comment === undefined ? [] : [section.comment], '#'));
    const group = requireMatch(FORMAT, section.group, GROUP, 'group name');
    if ('hosts' in section) {
      lines.push(`[${group}]`, ...section.hosts.map(inventoryHostLine));
      continue;
    }
    lines.push(`[${group}:vars]`);
    for (const variable of section.variables) {
      lines.push(...commentBlock(variable.comment === undefined ? [] : [variable.comment], '#'));
      lines.push(printAssignment(variable, '"'));
    }
  }
  return joinFileLines(lines);
}

function inventoryHostLine({ name, variables = [] }: AnsibleHost): string {
  const host = requireMatch(FORMAT, name, HOST, 'host name');
  return [host, ...variables.map((variable) => printAssignment(variable, "'"))].join(' ');
}

function printAssignment({ name, value }: AnsibleVariable, quote: string): string {
  const text =
    typeof value === 'number'
      ? formatDecimal(FORMAT, value)
      : `${quote}${requireMatch(FORMAT, value, WORD, 'plain word')}${quote}`;
  return `${requireMatch(FORMAT, name, VARIABLE, 'variable name')}=${text}`;
}
