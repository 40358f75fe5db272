import {
  commentBlock,
  formatDecimal,
  joinFileLines,
  requireMatch,
  configText,
  truncateUtf8,
} from './text.ts';

/** A named set. The caller has checked that the elements are addresses, prefixes or ports. */
export interface NftSet {
  readonly name: string;
  readonly type: 'ipv4_addr' | 'ipv6_addr' | 'inet_service';
  /** True when elements may be prefixes or ranges. */
  readonly interval?: boolean;
  readonly elements: readonly (string | number)[];
  readonly comment?: string;
}

/** An array is an anonymous set `{ a, b }`. A `name` is quoted, because it could be a keyword. */
type NftWord = string | number | readonly (string | number)[] | { readonly name: string };

/** A rule, as words that `nft` reads. */
export interface NftRule {
  readonly words: readonly NftWord[];
  /**
   * The rule's comment, which the kernel stores and `nft list` shows. At most 128 bytes are kept.
   */
  readonly comment?: string;
}

export interface NftChain {
  readonly name: string;
  /**
   * Makes this a base chain, attached to a netfilter hook. Absent for a chain that is only a jump
   * target.
   */
  readonly base?: {
    readonly hook: 'input' | 'forward' | 'output';
    readonly priority: number;
    readonly policy: 'accept' | 'drop';
  };
  readonly comment?: string;
  readonly rules: readonly NftRule[];
}

export interface NftTable {
  readonly family: 'inet' | 'ip' | 'ip6';
  readonly name: string;
  readonly sets: readonly NftSet[];
  readonly chains: readonly NftChain[];
}

export interface NftFile {
  readonly heading?: readonly string[];
  readonly table: NftTable;
}

const FORMAT = 'nftables';
const NAME = /^[A-Za-z][A-Za-z0-9_]*$/;
const WORD = /^(?:[@!]?[A-Za-z0-9][A-Za-z0-9_.:/,-]*|[!=<>]=|[<>])$/;
const ELEMENT = /^[A-Za-z0-9:][A-Za-z0-9.:/-]*$/;
const QUOTED = /^[\w.-]+$/;
const COMMENT_BYTES = 128;

/**
 * Prints a string for `comment "…"`. nftables has no escapes inside quotes, so double quotes become
 * single ones, and a final backslash gets a dot. The result has at most the kernel's 128 bytes.
 */
export function nftComment(text: string): string {
  const plain = truncateUtf8(configText(text).replaceAll('"', "'"), COMMENT_BYTES - 1);
  return `"${plain.endsWith('\\') ? `${plain}.` : plain}"`;
}

/**
 * Prints a file for `nft -f`, ended by LF. It replaces only its own table, in one transaction: it
 * declares the table (so that the deletion cannot fail), deletes it and defines it again.
 * @throws UnprintableError for a name, word or element that is not plain
 */
export function printNftables(file: NftFile): string {
  const { table } = file;
  const title = `table ${table.family} ${requireValidName(table.name)}`;
  const lines = ['#!/usr/sbin/nft -f', ...commentBlock(file.heading ?? [], '#')];
  lines.push(title, `delete ${title}`, `${title} {`);
  for (const set of table.sets) printSet(set, lines);
  for (const chain of table.chains) printChain(chain, lines);
  lines.push('}');
  return joinFileLines(lines);
}

function printSet(set: NftSet, lines: string[]): void {
  if (set.comment !== undefined) lines.push(...commentBlock([set.comment], '  #'));
  lines.push(`  set ${requireValidName(set.name)} {`, `    type ${set.type}`);
  if (set.interval === true) lines.push('    flags interval');
  if (set.elements.length > 0) lines.push(`    elements = ${printSetElements(set.elements)}`);
  lines.push('  }');
}

function printChain(chain: NftChain, lines: string[]): void {
  if (chain.comment !== undefined) lines.push(...commentBlock([chain.comment], '  #'));
  lines.push(`  chain ${requireValidName(chain.name)} {`);
  if (chain.base !== undefined) {
    const { hook, priority, policy } = chain.base;
    const level = formatDecimal(FORMAT, priority);
    lines.push(`    type filter hook ${hook} priority ${level}; policy ${policy};`);
  }
  for (const rule of chain.rules) {
    const words = rule.words.map((word) => printWord(word));
    if (rule.comment !== undefined) words.push('comment', nftComment(rule.comment));
    lines.push(`    ${words.join(' ')}`);
  }
  lines.push('  }');
}

function printWord(word: NftWord): string {
  if (typeof word !== 'object') return requirePlainWord(word, WORD);
  return 'name' in word ? `"${requirePlainWord(word.name, QUOTED)}"` : printSetElements(word);
}

function printSetElements(values: readonly (string | number)[]): string {
  return `{ ${values.map((value) => requirePlainWord(value, ELEMENT)).join(', ')} }`;
}

function requirePlainWord(value: string | number, pattern: RegExp): string {
  if (typeof value === 'number') return formatDecimal(FORMAT, value);
  return requireMatch(FORMAT, value, pattern, 'plain word');
}

function requireValidName(text: string): string {
  return requireMatch(FORMAT, text, NAME, 'name');
}
