import type { LeftOut } from '../../../design/model/provenance/left-out.ts';
import { message, type Localized, type Message } from '../../../design/model/message.ts';
import {
  limits,
  topologySchema,
  type Topology,
  type TopologyInput,
} from '../../../design/model/topology.ts';
import { withLeftOut } from '../../left-out.ts';

const leftOut: Localized = {
  en: '{setting} is {value} in these files. A design cannot store this value, so it was skipped.',
};

type Path = readonly PropertyKey[];

/**
 * The maximum number of passes that remove invalid values. Each fixes one nesting level: a list,
 * one of its items, a property of that item.
 */
const mostRounds = 8;

/** Removes values that the schema rejects, such as a port of 99999, and truncates long names. */
export function fitToSchema(document: TopologyInput): {
  readonly topology: Topology;
  readonly notes: readonly Message[];
} {
  const notes: Message[] = [];
  const skipped: LeftOut[] = [];
  let given: unknown = document;
  for (const path of unrenderedPaths(document)) {
    const about = /\{\{[ -]{0,9}([\w.]*)/.exec(String(valueAt(document, path)))?.[1];
    skipped.push({ kind: 'value', place: path.join('.'), about: about || '…' });
    const name = valueAt(document, path.with(-1, 'id')) ?? 'cluster';
    given = withValueAt(given, path, path.at(-1) === 'name' && path.length <= 3 ? name : undefined);
  }
  for (let round = 0; round < mostRounds; round += 1) {
    const read = topologySchema.safeParse(given);
    if (read.success) return { topology: withLeftOut(read.data, skipped), notes };
    // In reverse order, so that the indices of earlier list items stay valid.
    for (const { path } of read.error.issues.toReversed()) {
      const value = valueAt(given, path);
      if (typeof value === 'string' && value.length > limits.name) {
        given = withValueAt(given, path, value.slice(0, limits.name));
      } else {
        given = withValueAt(given, path, undefined);
        if (value !== undefined) {
          const setting = String(path.findLast((key) => typeof key === 'string') ?? '');
          const shown = String(value).slice(0, 40);
          notes.push(message(leftOut, { setting, value: shown }));
          skipped.push({ kind: 'setting', place: setting, about: shown });
        }
      }
    }
  }
  return { topology: topologySchema.parse(given), notes };
}

/** Returns the paths of the strings that still contain a `{{ variable }}`, the last one first. */
function unrenderedPaths(value: unknown, path: Path = []): Path[] {
  if (typeof value === 'string') return value.includes('{{') ? [path] : [];
  const entries = typeof value === 'object' ? Object.entries(value ?? {}) : [];
  // Skips `faults`, which quote the imported file and may rightly contain `{{`.
  return entries
    .toReversed()
    .flatMap(([key, each]) => (key === 'faults' ? [] : unrenderedPaths(each, [...path, key])));
}

function valueAt(value: unknown, [key, ...rest]: Path): unknown {
  if (key === undefined || typeof value !== 'object' || value === null) return value;
  return valueAt((value as Readonly<Record<PropertyKey, unknown>>)[key], rest);
}

/** Returns a copy with another value at a path, or without the value if `to` is undefined. */
function withValueAt(value: unknown, [key, ...rest]: Path, to: unknown): unknown {
  if (key === undefined || typeof value !== 'object' || value === null) return to;
  const inner = withValueAt((value as Readonly<Record<PropertyKey, unknown>>)[key], rest, to);
  if (Array.isArray(value)) {
    const before = value.slice(0, Number(key));
    return [...before, ...(inner === undefined ? [] : [inner]), ...value.slice(Number(key) + 1)];
  }
  const { [key]: _, ...others } = value as Record<PropertyKey, unknown>;
  return inner === undefined ? others : { ...others, [key]: inner };
}
