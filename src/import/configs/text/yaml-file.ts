import {
  isAlias,
  isMap,
  isScalar,
  isSeq,
  LineCounter,
  parseAllDocuments,
  visit,
  type Document,
  type Scalar,
  type YAMLMap,
  type YAMLSeq,
} from 'yaml';
import { localizedTexts, message, type Message } from '../../../design/model/message.ts';
import { looksLikeJson, maxYamlLength } from '../../../design/persistence/decode-text.ts';
import {
  sourcePositionTree,
  type SourceNode,
} from '../../../design/persistence/source-position-tree.ts';
import { yamlDeeperThan } from '../../../design/persistence/yaml-depth.ts';
import type { FileNotes } from './notes.ts';
import { replaceNoBreakSpaces } from './odd-blanks.ts';
import { unrenderedTemplateError } from './template.ts';

const texts = localizedTexts({
  syntax:
    'Invalid YAML: wrong indentation, quotes or brackets, on this line or above. The software that uses this file rejects it too.',
  tab: 'YAML does not allow tabs for indentation. Use spaces. The software that uses this file rejects it too.',
  tooLarge: 'This YAML has more than 2 million characters. Use JSON instead (-o json).',
  tooDeep: 'This file is nested more than 100 levels deep and was not read.',
  duplicate: 'duplicate key “{key}”. The value on this line is used.',
});

/** A value of a YAML or JSON file with its line. Its methods also work if keys are missing. */
export interface ConfigValue {
  /** Line of its key, or of the value if it has no key. Starts at 1. */
  readonly line: number;
  /** The value at a path of keys. */
  readonly at: (...path: readonly string[]) => ConfigValue | undefined;
  /** Returns the entries of a mapping. If a key is repeated, the last value counts. */
  readonly entries: () => readonly (readonly [key: string, value: ConfigValue])[];
  /** Returns the items of a list. Undefined for any other value. */
  readonly items: () => readonly ConfigValue[] | undefined;
  /**
   * Returns a string, number or Boolean as written. Undefined if it is empty or of another type.
   */
  readonly text: () => string | undefined;
  /** Returns the whole value as plain data. Undefined if it has too many YAML aliases. */
  readonly data: () => unknown;
}

export type YamlFile =
  | {
      readonly ok: true;
      /** The documents of the file, which `---` separates in YAML. Empty ones are omitted. */
      readonly documents: readonly ConfigValue[];
    }
  | { readonly ok: false; readonly line?: number; readonly message: Message };

const maxDepth = 100;

/**
 * Reads a YAML or JSON file like the programs of Kubernetes. Never throws.
 * @param above number of lines above the text in its file
 */
export function readYamlFile(text: string, notes: FileNotes, above = 0): YamlFile {
  const json = looksLikeJson(text) ? readJson(text) : undefined;
  if (json !== undefined) return json;
  if (text.length > maxYamlLength) return { ok: false, message: message(texts.tooLarge) };
  if (yamlDeeperThan(text, maxDepth)) return { ok: false, message: message(texts.tooDeep) };
  const lineCounter = new LineCounter();
  const lineOf = (offset: number): number => above + Math.max(1, lineCounter.linePos(offset).line);
  const parsed = parseAllDocuments(replaceNoBreakSpaces(text, notes, above), {
    lineCounter,
    prettyErrors: false,
    merge: true,
    logLevel: 'silent',
  });
  const documents: ConfigValue[] = [];
  for (const document of Array.isArray(parsed) ? parsed : []) {
    for (const { code, pos } of document.errors) {
      const line = lineOf(pos[0]);
      if (code !== 'DUPLICATE_KEY') {
        const mark = unrenderedTemplateError(text.split('\n')[line - above - 1] ?? '');
        if (mark !== undefined) return { ...mark, line };
        const isTab =
          code === 'TAB_AS_INDENT' || text.split('\n')[line - above - 1]?.startsWith('\t');
        return { ok: false, line, message: message(isTab === true ? texts.tab : texts.syntax) };
      }
      const [key = ''] = /^[^:\n]*/.exec(text.slice(pos[0])) ?? [];
      notes.add(line, texts.duplicate, { key: key.trim() });
    }
    const { contents } = document;
    const isEmpty = contents === null || (isScalar(contents) && contents.value === null);
    if (!isEmpty) documents.push(wrapYamlNode(contents, document, lineOf));
  }
  return { ok: true, documents };
}

function wrapYamlNode(
  given: unknown,
  document: Document,
  lineOf: (offset: number) => number,
  lineOfKey?: number,
): ConfigValue {
  const node = isAlias(given) ? given.resolve(document) : given;
  const start = isAlias(given) || isScalar(given) || isMap(given) || isSeq(given);
  const line = lineOfKey ?? lineOf(start ? (given.range?.[0] ?? 0) : 0);
  const entries = (): [string, ConfigValue][] => {
    if (!isMap(node)) return [];
    const found = new Map<string, ConfigValue>();
    for (const { key, value } of node.items) {
      if (!isScalar(key)) continue;
      const name = key.source ?? String(key.value);
      found.set(name, wrapYamlNode(value, document, lineOf, lineOf(key.range?.[0] ?? 0)));
    }
    return [...found];
  };
  return {
    line,
    entries,
    at: pathLookup(entries),
    items: () =>
      isSeq(node) ? node.items.map((item) => wrapYamlNode(item, document, lineOf)) : undefined,
    text: () => {
      if (!isScalar(node) || node.value === null) return undefined;
      return nonEmpty(node.source ?? String(node.value));
    },
    data: () => (isMap(node) || isSeq(node) || isScalar(node) ? toPlainData(node, document) : null),
  };
}

/**
 * Converts a node to plain data. `yes`, `no`, `on` and `off` become Booleans, because kubeadm reads
 * YAML 1.1.
 */
function toPlainData(node: YAMLMap | YAMLSeq | Scalar, document: Document): unknown {
  visit(node, {
    Scalar: (key, scalar) => {
      if (key === 'key' || scalar.type !== 'PLAIN' || typeof scalar.value !== 'string') return;
      if (/^(?:yes|on)$/i.test(scalar.value)) scalar.value = true;
      else if (/^(?:no|off)$/i.test(scalar.value)) scalar.value = false;
    },
  });
  try {
    return node.toJS(document, { maxAliasCount: 100 });
  } catch {
    return undefined;
  }
}

function pathLookup(entries: () => readonly (readonly [string, ConfigValue])[]): ConfigValue['at'] {
  return (first, ...others) => {
    const found = entries().find(([key]) => key === first)?.[1];
    return others.length === 0 ? found : found?.at(...others);
  };
}

function nonEmpty(text: string): string | undefined {
  const trimmed = text.trim();
  return trimmed === '' ? undefined : trimmed;
}

/** Parses JSON. Undefined if the text is not JSON, because YAML can start in the same way. */
function readJson(text: string): YamlFile | undefined {
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch {
    return undefined;
  }
  const breaks: number[] = [];
  for (let at = text.indexOf('\n'); at >= 0; at = text.indexOf('\n', at + 1)) breaks.push(at);
  const document = wrapJsonValue(
    value,
    sourcePositionTree(text),
    (offset) => 1 + countBelow(breaks, offset),
  );
  return { ok: true, documents: [document] };
}

/** Counts the numbers below a limit in an ascending list. */
function countBelow(numbers: readonly number[], limit: number): number {
  let low = 0;
  let high = numbers.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((numbers[middle] ?? 0) < limit) low = middle + 1;
    else high = middle;
  }
  return low;
}

function wrapJsonValue(
  value: unknown,
  source: SourceNode | undefined,
  lineOf: (offset: number) => number,
): ConfigValue {
  const entries = (): [string, ConfigValue][] =>
    typeof value !== 'object' || value === null || Array.isArray(value)
      ? []
      : Object.entries(value).map(([key, child]) => [
          key,
          wrapJsonValue(child, source?.children.get(key), lineOf),
        ]);
  return {
    line: lineOf(source?.start ?? 0),
    entries,
    at: pathLookup(entries),
    items: () =>
      Array.isArray(value)
        ? value.map((item, at) => wrapJsonValue(item, source?.children.get(at), lineOf))
        : undefined,
    text: () =>
      typeof value === 'object' || value === undefined ? undefined : nonEmpty(String(value)),
    data: () => value,
  };
}

/** The text at a path of keys. */
export function textAt(value: ConfigValue | undefined, ...path: string[]): string | undefined {
  return value?.at(...path)?.text();
}

/** The items of the list at a path of keys. Empty if there is none. */
export function itemsAt(value: ConfigValue | undefined, ...path: string[]): readonly ConfigValue[] {
  return (path.length === 0 ? value : value?.at(...path))?.items() ?? [];
}
