import { Document, Pair, Scalar, YAMLMap, YAMLSeq, type Node } from 'yaml';
import { commentBlock, commentLines, decimal, isPrintable, UnprintableError } from './text.ts';

/** Plain data. Keys with the value `undefined` are omitted. */
export type YamlValue =
  | null
  | boolean
  | number
  | string
  | readonly YamlValue[]
  | YamlMapping
  | { readonly [key: string]: YamlValue | undefined };

/** One key of a {@link YamlMapping}, with a comment above it. */
export interface YamlEntry {
  readonly key: string;
  readonly value: YamlValue | undefined;
  readonly comment?: string;
}

/**
 * A mapping that keeps the given order and can have comments on its keys. Needed if keys come from
 * a user, because JavaScript moves keys such as `10` to the front of an object.
 */
export class YamlMapping {
  readonly entries: readonly YamlEntry[];

  constructor(entries: readonly YamlEntry[]) {
    this.entries = entries;
  }
}

export interface YamlDocument {
  /** Comments above the document. */
  readonly heading?: readonly string[];
  readonly value: YamlValue;
}

const FORMAT = 'yaml';

/**
 * Prints one or more YAML documents, ended by LF: keys in the given order, no folded lines, no
 * anchors. Strings that a YAML 1.1 or 1.2 reader could take for a number, boolean, null or date are
 * quoted (kubeadm and Ansible read YAML 1.1). Characters that Go's parser rejects or reads as a
 * line break are escaped.
 * @throws UnprintableError for a lone surrogate, which no encoding of the file can contain, or a
 *   number that is not finite
 */
export function printYaml(documents: readonly YamlDocument[]): string {
  return documents.map(printDocument).join('---\n');
}

/** Stands for a value of one line that {@link yamlForm} fills in later. */
export const yamlBlank = (place: number): string => `BLANK_${place}`;

/**
 * Prints documents once, for many files that differ only in some values of mappings. Returns a
 * function that puts these values in the place of each {@link yamlBlank}.
 */
export function yamlForm(
  documents: readonly YamlDocument[],
): (values: readonly string[]) => string {
  const parts = printYaml(documents).split(/(?<=: )BLANK_(\d+)\n/);
  return (values) =>
    parts
      .map((part, at) =>
        at % 2 === 0 ? part : printDocument({ value: values[Number(part)] ?? '' }),
      )
      .join('');
}

function printDocument({ heading = [], value }: YamlDocument): string {
  const comments = commentBlock(heading, '#').map((line) => `${line}\n`);
  return `${comments.join('')}${shortForm(value) ?? printBlock(value, '')}\n`;
}

/**
 * Names, paths and IPv4 addresses, which no reader takes for anything but a string. YAML 1.1 reads
 * `e5` as a number.
 */
const needsNoQuotes =
  /^(?:(?!(?:[yn]|yes|no|on|off|true|false|null|e-?\d+)$)[a-z/][\w./-]*|\d{1,3}(?:\.\d{1,3}){3})$/i;

/** A key of more than 1,024 characters needs another syntax. */
const isSimple = (text: string): boolean => text.length < 1000 && needsNoQuotes.test(text);

/** The text of a value that stays on the line of its key, if it is obvious. */
function shortForm(value: YamlValue): string | undefined {
  if (typeof value === 'string') return isSimple(value) ? value : undefined;
  if (typeof value !== 'object' || value === null) {
    return typeof value === 'number' && !(value > 0 && value < 1e9) ? undefined : String(value);
  }
  if (isList(value)) return value.length === 0 ? '[]' : undefined;
  const isEmpty =
    value instanceof YamlMapping
      ? value.entries.every((entry) => entry.value === undefined)
      : Object.values(value).every((child) => child === undefined);
  return isEmpty ? '{}' : undefined;
}

/**
 * Prints a value without a {@link shortForm}. The package `yaml` prints only the parts that may need
 * quotes, because it takes ten times as long for an inventory of many hosts.
 * @param indent of all lines but the first
 */
function printBlock(value: YamlValue, indent: string): string {
  if (typeof value !== 'object' || value === null) return printByPackage(value, indent);
  const inner = `${indent}  `;
  const lines: string[] = [];
  if (isList(value)) {
    for (const item of value) lines.push(`- ${shortForm(item) ?? printBlock(item, inner)}`);
    return lines.join(`\n${indent}`);
  }
  for (const { key, value: child, comment } of entriesOf(value)) {
    if (child === undefined) continue;
    if (comment !== undefined) lines.push(...commentLines(comment, '#'));
    const short = shortForm(child);
    if (!isSimple(key) || (short === undefined && typeof child !== 'object')) {
      lines.push(printByPackage(new YamlMapping([{ key, value: child }]), indent));
    } else if (short === undefined) lines.push(`${key}:\n${inner}${printBlock(child, inner)}`);
    else lines.push(`${key}: ${short}`);
  }
  return lines.join(`\n${indent}`);
}

const { schema } = new Document(undefined, { version: '1.2', compat: 'yaml-1.1' });

/** Prints a value with the package `yaml` alone. {@link printYaml} gives the same text. */
export function printByPackage(value: YamlValue, indent: string): string {
  // Each list around the value indents it by two spaces.
  let nested = value;
  for (let width = 0; width < indent.length; width += 2) nested = [nested];
  const root = new Document(undefined, { schema });
  root.contents = toNode(nested) as never;
  const text = root.toString({
    directives: false,
    lineWidth: 0,
    blockQuote: 'literal',
    doubleQuotedAsJSON: true,
    singleQuote: false,
    indentSeq: true,
  });
  return escapeUnprintable(text.slice(indent.length, -1));
}

function toNode(value: YamlValue): Node {
  if (typeof value === 'string') return stringNode(value, false);
  if (typeof value === 'number') {
    decimal(FORMAT, value);
    return new Scalar(value);
  }
  if (value === null || typeof value === 'boolean') return new Scalar(value);
  if (isList(value)) {
    const list = new YAMLSeq();
    list.items = value.map(toNode);
    return list;
  }
  const map = new YAMLMap();
  for (const { key, value: child, comment } of entriesOf(value)) {
    if (child === undefined) continue;
    const keyNode = stringNode(key, true);
    const lines = comment === undefined ? [] : commentBlock([comment], '');
    if (lines.length > 0) keyNode.commentBefore = lines.join('\n');
    map.items.push(new Pair(keyNode, toNode(child)));
  }
  return map;
}

function isList(value: object): value is readonly YamlValue[] {
  return Array.isArray(value);
}

function entriesOf(
  value: YamlMapping | { readonly [key: string]: YamlValue | undefined },
): readonly YamlEntry[] {
  if (value instanceof YamlMapping) return value.entries;
  return Object.entries(value).map(([key, child]) => ({ key, value: child }));
}

function stringNode(text: string, isKey: boolean): Scalar<string> {
  if (/\p{Cs}/u.test(text)) throw new UnprintableError(FORMAT, text, 'a lone surrogate');
  const node = new Scalar(text);
  const oneLine = isKey ? text : text.replaceAll('\n', '');
  // `=` and `<<` have a special meaning in YAML 1.1.
  if (!isPrintable(oneLine) || text === '=' || text === '<<') node.type = Scalar.QUOTE_DOUBLE;
  return node;
}

/**
 * Escapes the remaining unprintable characters. They are all in double quotes, where escapes work.
 */
function escapeUnprintable(text: string): string {
  return text.replace(/[^\n -~]/gu, (each) => (isPrintable(each) ? each : yamlEscape(each)));
}

function yamlEscape(character: string): string {
  const hex = (character.codePointAt(0) ?? 0).toString(16);
  return hex.length > 4 ? `\\U${hex.padStart(8, '0')}` : `\\u${hex.padStart(4, '0')}`;
}
