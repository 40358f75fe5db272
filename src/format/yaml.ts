import { Document, Pair, Scalar, YAMLMap, YAMLSeq, type Node } from 'yaml';
import { commentBlock, decimal, isPrintable, UnprintableError } from './text.ts';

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

/** A mapping with an entry for each host. It has no comments, and no texts of several lines. */
export class YamlHosts extends YamlMapping {}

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
      .map((part, at) => (at % 2 === 0 ? part : printValue(values[Number(part)] ?? '')))
      .join('');
}

/** A name such as `worker-1`, or an IPv4 address. No reader takes it for anything but a string. */
const needsNoQuotes = /^(?:[a-z]{2}[a-z\d]{0,30}-[a-z\d-]{1,30}|\d{1,3}(?:\.\d{1,3}){3})$/;

function printValue(value: string): string {
  return needsNoQuotes.test(value) ? `${value}\n` : printDocument({ value });
}

/** Entries that differ only in names and addresses share one printing, because most hosts are alike. */
class HostsNode extends YAMLMap {
  readonly #lines: string;

  constructor({ entries }: YamlHosts) {
    super();
    // An empty mapping would stay on the line of its key.
    this.items.push(new Pair(null));
    const forms = new Map<string, readonly string[]>();
    const print = (entry: YamlEntry): string => {
      const value = new YamlMapping([entry]);
      const texts: string[] = [];
      const shape = withTexts(value, (text) =>
        needsNoQuotes.test(text) || text.includes('BLANK_')
          ? yamlBlank(texts.push(text) - 1)
          : text,
      );
      if (texts.some((text) => text.includes('BLANK_'))) return printDocument({ value });
      const key = JSON.stringify(shape);
      const form = forms.get(key) ?? printDocument({ value: shape }).split(/BLANK_(\d+)/);
      forms.set(key, form);
      return form.map((part, at) => (at % 2 === 0 ? part : texts[Number(part)])).join('');
    };
    this.#lines = entries.map(print).join('').trimEnd();
  }

  override toString(context?: { readonly indent: string }): string {
    return this.#lines.replaceAll('\n', `\n${context?.indent ?? ''}`);
  }
}

/** Replaces all strings of a value, also its keys. */
function withTexts(value: YamlValue, replace: (text: string) => string): YamlValue {
  if (typeof value === 'string') return replace(value);
  if (value === null || typeof value !== 'object') return value;
  if (isList(value)) return value.map((item) => withTexts(item, replace));
  return new YamlMapping(
    entriesOf(value).flatMap(({ key, value: child }) =>
      child === undefined ? [] : { key: replace(key), value: withTexts(child, replace) },
    ),
  );
}

const { schema } = new Document(undefined, { version: '1.2', compat: 'yaml-1.1' });

function printDocument(document: YamlDocument): string {
  const root = new Document(undefined, { schema });
  root.contents = toNode(document.value) as never;
  const text = root.toString({
    directives: false,
    lineWidth: 0,
    blockQuote: 'literal',
    doubleQuotedAsJSON: true,
    singleQuote: false,
    indentSeq: true,
  });
  const heading = commentBlock(document.heading ?? [], '#').map((line) => `${line}\n`);
  return `${heading.join('')}${escapeUnprintable(text)}`;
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
  if (value instanceof YamlHosts && value.entries.length > 0) return new HostsNode(value);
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
