import {
  commentBlock,
  formatDecimal,
  joinFileLines,
  requireMatch,
  requirePrintable,
} from './text.ts';

/**
 * An expression written by the program, such as `aws_lb.api.arn`, printed unchanged. User text goes
 * into a string, or through `identifierSlug` if it is part of an expression.
 */
export class HclExpression {
  readonly code: string;

  constructor(code: string) {
    this.code = code;
  }
}

export type HclValue =
  | string
  | number
  | boolean
  | HclExpression
  | readonly HclValue[]
  | ReadonlyMap<string, HclValue>;

export interface HclAttribute {
  readonly name: string;
  readonly value: HclValue;
  /** Printed above the attribute. */
  readonly comment?: string;
}

export interface HclBlock {
  readonly type: string;
  readonly labels?: readonly string[];
  readonly body: readonly (HclAttribute | HclBlock)[];
  /** Printed above the block. */
  readonly comment?: string;
}

const FORMAT = 'hcl';
const NAME = /^[A-Za-z_][A-Za-z0-9_-]*$/;

/** A finished line, or an attribute whose `=` is still to be aligned with its neighbours. */
type Line = string | { readonly name: string; readonly value: string };

/**
 * Prints a file for Terraform or OpenTofu, formatted like `terraform fmt`, ended by LF.
 * @throws UnprintableError for a control or invisible character in a string, or an invalid name
 */
export function printHcl(heading: readonly string[], blocks: readonly HclBlock[]): string {
  const lines = [...commentBlock(heading, '#')];
  for (const block of blocks) lines.push('', ...printBlock(block, ''));
  return joinFileLines(lines);
}

function printBlock({ type, labels = [], body, comment }: HclBlock, indent: string): string[] {
  const head = [requireValidName(type), ...labels.map(quoteString), '{'].join(' ');
  const inner = `${indent}  `;
  const lines: Line[] = [];
  let previous: HclAttribute | HclBlock | undefined;
  for (const item of body) {
    const isBlock = 'type' in item;
    if (previous !== undefined && (isBlock || 'type' in previous)) lines.push('');
    if (isBlock) lines.push(...printBlock(item, inner));
    else
      lines.push(
        ...commentAbove(item.comment, inner),
        ...attributeLines(item.name, item.value, inner),
      );
    previous = item;
  }
  return [
    ...commentAbove(comment, indent),
    ...(body.length === 0
      ? [`${indent}${head}}`]
      : [`${indent}${head}`, ...alignEquals(lines, inner), `${indent}}`]),
  ];
}

function commentAbove(comment: string | undefined, indent: string): string[] {
  return comment === undefined ? [] : commentBlock([comment], `${indent}#`);
}

function attributeLines(key: string, value: HclValue, indent: string): Line[] {
  if (!isMap(value) || value.size === 0)
    return [{ name: requireValidName(key), value: printInlineValue(value) }];
  const inner = `${indent}  `;
  const entries = [...value].flatMap(([entry, of]) => attributeLines(entry, of, inner));
  return [`${indent}${requireValidName(key)} = {`, ...alignEquals(entries, inner), `${indent}}`];
}

/** Aligns the `=` of neighbouring lines, like `terraform fmt`. */
function alignEquals(lines: readonly Line[], indent: string): string[] {
  const printed: string[] = [];
  let group: Exclude<Line, string>[] = [];
  const flush = (): void => {
    const width = Math.max(0, ...group.map((line) => line.name.length));
    for (const line of group) printed.push(`${indent}${line.name.padEnd(width)} = ${line.value}`);
    group = [];
  };
  for (const line of lines) {
    if (typeof line !== 'string') {
      group.push(line);
      continue;
    }
    flush();
    printed.push(line);
  }
  flush();
  return printed;
}

function isMap(value: HclValue): value is ReadonlyMap<string, HclValue> {
  return value instanceof Map;
}

function printInlineValue(value: HclValue): string {
  if (typeof value === 'string') return quoteString(value);
  if (typeof value === 'number') return formatDecimal(FORMAT, value);
  if (typeof value === 'boolean') return String(value);
  if (value instanceof HclExpression) return requirePrintable(FORMAT, value.code);
  if (isMap(value)) {
    const entries = [...value].map(
      ([key, of]) => `${requireValidName(key)} = ${printInlineValue(of)}`,
    );
    return entries.length === 0 ? '{}' : `{ ${entries.join(', ')} }`;
  }
  return `[${(value as readonly HclValue[]).map(printInlineValue).join(', ')}]`;
}

/** Quotes a string and doubles `${` and `%{`, so that no part of it is read as a template. */
function quoteString(text: string): string {
  const escaped = requirePrintable(FORMAT, text)
    .replaceAll('\\', '\\\\')
    .replaceAll('"', '\\"')
    // Uses replacer functions, because `$$` is special in a replacement string.
    .replaceAll('${', () => '$${')
    .replaceAll('%{', () => '%%{');
  return `"${escaped}"`;
}

function requireValidName(text: string): string {
  return requireMatch(FORMAT, text, NAME, 'name');
}
