import { FileNotes } from '../text/notes.ts';
import { readYamlFile, textAt, type ConfigValue } from '../text/yaml-file.ts';

/** Returns the document that a JSON patch makes from an empty one. Any other document is unchanged. */
export function fromJsonPatch(document: ConfigValue): readonly ConfigValue[] {
  const operations = document.items();
  if (operations === undefined) return [document];
  let whole: unknown = {};
  for (const operation of operations) {
    if (!/^(?:add|replace)$/.test(textAt(operation, 'op') ?? '')) continue;
    const path = (textAt(operation, 'path') ?? '').split('/').slice(1, 12);
    whole = withValueAtPath(whole, path, operation.at('value')?.data());
  }
  const read = readYamlFile(JSON.stringify(whole ?? {}), new FileNotes(''));
  return read.ok ? read.documents : [];
}

function withValueAtPath(
  before: unknown,
  [key, ...rest]: readonly string[],
  value: unknown,
): unknown {
  if (key === undefined) return value;
  if (/^(?:\d+|-)$/.test(key)) {
    const list: readonly unknown[] = Array.isArray(before) ? before : [];
    const at = key === '-' ? list.length : Math.min(Number(key), list.length);
    return list.toSpliced(at, 1, withValueAtPath(list[at], rest, value));
  }
  const entries = new Map(Object.entries(typeof before === 'object' ? (before ?? {}) : {}));
  return Object.fromEntries(entries.set(key, withValueAtPath(entries.get(key), rest, value)));
}
