import { parseTopology } from '../model/parsing/parse-topology.ts';
import type { Topology } from '../model/topology.ts';
import { isRecord } from '../model/utils/is-record.ts';
import { migrateDocument } from './migrations/migrate.ts';

/** The readable part of a damaged design. */
export interface Rescued {
  readonly topology: Topology;
  /**
   * Number of parts that were removed because they, or a part they depend on, could not be read.
   */
  readonly leftOut: number;
}

type Container = Record<string, unknown>;

/**
 * Maximum number of passes that remove invalid entries. Several are needed, because removing a host
 * invalidates its components, and so on.
 */
const mostRounds = 20;

/**
 * Recovers the readable part of a damaged text that Quorate wrote. A truncated text is closed after
 * its last complete part, and parts that the schema rejects are removed. Returns undefined if
 * nothing useful is left. Never throws.
 */
export function recoverDamagedDesign(text: string): Rescued | undefined {
  const value = parseJson(text) ?? parseJson(closeTruncatedJson(text));
  if (!isRecord(value)) return undefined;
  const document = migrateDocument(value);
  let leftOut = parseJson(text) === undefined ? 1 : 0;
  for (let round = 0; round < mostRounds; round += 1) {
    const result = parseTopology(document);
    if (result.ok) return { topology: result.topology, leftOut };
    const lists = new Set<unknown[]>();
    const removed = new Set(
      result.issues.map(({ path }) => removeEntryAtPath(document, path, lists)),
    );
    removed.delete(undefined);
    if (removed.size === 0) return undefined;
    leftOut += removed.size;
    for (const list of lists) {
      list.splice(0, list.length, ...list.filter((item) => item !== undefined));
    }
  }
  return undefined;
}

/**
 * Removes the part that a path refers to: for `hosts[2].name` the host, for
 * `etcdClusters[0].members[1]` that one member, otherwise the setting. A removed item leaves a gap,
 * so that the other items keep their positions, and its list is added to `lists`. Undefined if the
 * part does not exist.
 */
function removeEntryAtPath(
  document: Container,
  path: string,
  lists: Set<unknown[]>,
): string | undefined {
  const end = path.lastIndexOf(']');
  if (end >= 0) {
    const keys = path.slice(0, end).split(/[.[\]]+/);
    const position = Number(keys.pop());
    const list = keys.reduce<unknown>((at, key) => (at as Container | undefined)?.[key], document);
    if (!Array.isArray(list)) return undefined;
    list[position] = undefined;
    lists.add(list);
    return path.slice(0, end + 1);
  }
  const [key = '', ...inner] = path.split('.');
  const part = document[key];
  const [name] = inner;
  if (name !== undefined && isRecord(part) && Object.hasOwn(part, name)) {
    document[key] = Object.fromEntries(Object.entries(part).filter(([other]) => other !== name));
    return `${key}.${name}`;
  }
  return Object.hasOwn(document, key) && delete document[key] ? key : undefined;
}

/**
 * Truncates a JSON text after the last complete object or list, and closes the containers that are
 * still open there.
 */
function closeTruncatedJson(text: string): string {
  const open: string[] = [];
  let whole = '';
  let inString = false;
  for (let at = 0; at < text.length; at += 1) {
    const letter = text[at];
    if (inString && letter === '\\') at += 1;
    else if (letter === '"') inString = !inString;
    else if (inString) continue;
    else if (letter === '{') open.push('}');
    else if (letter === '[') open.push(']');
    else if (letter === '}' || letter === ']') {
      open.pop();
      whole = `${at + 1}:${open.toReversed().join('')}`;
    }
  }
  const [end, closing = ''] = whole.split(':');
  return text.slice(0, Number(end)) + closing;
}

function parseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}
