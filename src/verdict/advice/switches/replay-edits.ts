import { applyCommand } from '../../../design/commands/apply.ts';
import { freeId } from '../../../design/model/ids.ts';
import { elementCollections, type Topology } from '../../../design/model/topology.ts';
import { groupBy } from '../../../design/model/utils/group-by.ts';
import { isRecord, type Fields } from '../../../design/model/utils/is-record.ts';
import { sameValue } from '../../../design/model/utils/same-value.ts';

/** One step of the undo history. */
export interface HistoryStep {
  readonly before: Topology;
  readonly after: Topology;
  readonly isSkipped: boolean;
}

/** The result of `replayEdits`, and its start with the same ids. */
export interface Replay {
  readonly earlier: Topology;
  readonly replayed: Topology;
}

type Entry = Fields & { readonly id: string };
/** Maps the ids of one design to those of the same elements in another. */
type Ids = ReadonlyMap<string, string>;

/** Replaces the id of an element that exists only because of a skipped step. */
const absent = '\u0000';

/** The properties that hold ids. */
const references = new Set(
  'id host from to members component zones failureDomain parent on element targets'.split(' '),
);

/** The elements and notes of a design. An entry comes after those that it refers to. */
const entriesOf = (design: Topology): readonly Entry[] => [
  ...elementCollections.flatMap((list): readonly Entry[] => design[list]),
  ...(design.notes ?? []),
];

/**
 * Repeats `steps` on `earlier`, without the skipped ones and the edits of what they added. Elements
 * of the last design keep their ids. Undefined if the result is no valid design.
 */
export function replayEdits(earlier: Topology, steps: readonly HistoryStep[]): Replay | undefined {
  let design = earlier;
  let ids: Ids = new Map(entriesOf(earlier).map(({ id }) => [id, id]));
  const used = new Set(ids.keys());
  for (const { before, after, isSkipped } of steps) {
    const next = isSkipped ? matchEntries(after, design, ids) : idsAfter(before, after, ids, used);
    const edited = isSkipped ? design : repeatStep(design, before, after, ids, next);
    if (edited === undefined) return undefined;
    [design, ids] = [edited, next];
  }
  const present = [...ids].filter(([, id]) => id !== absent);
  const final = new Map(present.map(([own, id]) => [id, own]));
  const taken = new Set(final.values());
  const all = new Set([...used, ...taken]);
  for (const id of used) if (!final.has(id) && taken.has(id)) final.set(id, claimIdLike(id, all));
  return { earlier: withIds(earlier, final), replayed: withIds(design, final) };
}

function claimIdLike(id: string, used: Set<string>): string {
  const free = used.has(id) ? freeId(id.replace(/-\d+$/, ''), used) : id;
  used.add(free);
  return free;
}

/**
 * Finds the entries of `source` in `design` by name, address or what they connect, because a new
 * element takes the id that a switch has freed.
 * @param known the matches before the switch, which decide between equal entries
 */
function matchEntries(source: Topology, design: Topology, known: Ids): Ids {
  const ids = new Map<string, string>();
  const keyOf = (each: Entry, idOf: (id: string) => unknown): string => {
    const ends = [each['host'], each['from'], each['to']];
    const name = each[each['kind'] === 'vip' ? 'address' : 'addresses' in each ? 'name' : 'text'];
    return JSON.stringify([each['kind'], name, ...ends.map((id) => id && idOf(id as string))]);
  };
  const own = groupBy(entriesOf(design), (each) => keyOf(each, (id) => id));
  for (const each of entriesOf(source)) {
    const alike = own.get(keyOf(each, (id) => ids.get(id))) ?? [];
    const same = alike.find(({ id }) => id === known.get(each.id)) ?? alike[0];
    ids.set(each.id, same?.id ?? absent);
  }
  return ids;
}

/** Continues `ids` past an edit. A new entry gets an id that has never been `used`. */
function idsAfter(before: Topology, after: Topology, ids: Ids, used: Set<string>): Ids {
  const old = new Map(entriesOf(before).map((each) => [each.id, each]));
  const next = new Map<string, string>();
  for (const each of entriesOf(after)) {
    const was = old.get(each.id);
    const isNew = was === undefined || ['from', 'to'].some((end) => was[end] !== each[end]);
    const isAbsent = () =>
      ['host', 'from', 'to'].some((end) => next.get(`${each[end]}`) === absent);
    next.set(
      each.id,
      !isNew ? ids.get(each.id)! : isAbsent() ? absent : claimIdLike(each.id, used),
    );
  }
  return next;
}

function repeatStep(
  design: Topology,
  before: Topology,
  after: Topology,
  idsBefore: Ids,
  idsLater: Ids,
): Topology | undefined {
  const kept = new Set(idsLater.values());
  const gone: string[] = [];
  // Leaves deleted elements to the command `remove`, which also removes what depends on them.
  const staying = new Map(idsBefore);
  for (const { id: own } of elementCollections.flatMap((list): readonly Entry[] => before[list])) {
    const id = idsBefore.get(own)!;
    if (id === absent || kept.has(id)) continue;
    gone.push(id);
    staying.set(own, absent);
  }
  const changedParts = (of: Fields): Fields =>
    Object.fromEntries(Object.entries(of).filter(([part]) => before[part] !== after[part]));
  const was = withIds(changedParts(before), staying);
  const edited = withDifference(design, was, withIds(changedParts(after), idsLater)) as Topology;
  const result = applyCommand(edited, { type: 'remove', ids: gone });
  return result.ok ? result.topology : undefined;
}

/** Replaces the ids in `value`, and drops the list entries and positions of absent elements. */
function withIds<Value>(value: Value, ids: Ids, key = ''): Value {
  const isAbsent = (each: unknown): boolean =>
    typeof each === 'string'
      ? each.startsWith(absent)
      : isRecord(each) && Object.values(each).some(isAbsent);
  if (typeof value === 'string' && references.has(key))
    return value.replace(/^[^:]+/, (id) => ids.get(id) ?? id) as Value;
  if (Array.isArray(value))
    return value.map((each) => withIds(each, ids, key)).filter((each) => !isAbsent(each)) as Value;
  if (!isRecord(value)) return value;
  const entries = Object.entries(value).map(([name, each]): [string, unknown] =>
    key === 'layout' ? [withIds(name, ids, 'id'), each] : [name, withIds(each, ids, name)],
  );
  return Object.fromEntries(entries.filter(([name]) => !isAbsent(name))) as Value;
}

/** `value` with the differences from `was` to `is`. */
function withDifference(value: unknown, was: unknown, is: unknown, key = ''): unknown {
  if (sameValue(was, is)) return value;
  if (isRecord(value) && isRecord(was) && isRecord(is)) {
    const entries = Object.keys({ ...value, ...is }).map((name) => [
      name,
      withDifference(value[name], was[name], is[name], name),
    ]);
    return Object.fromEntries(entries.filter(([, each]) => each !== undefined));
  }
  // A list of texts, such as the addresses of a host, is one value.
  const isMerged = Array.isArray(value) && (references.has(key) || value.some(isRecord));
  if (!isMerged || sameValue(value, was)) return is;
  return listWithDifference(byEntryKey(value), byEntryKey(was), byEntryKey(is));
}

type Entries = ReadonlyMap<unknown, unknown>;

function byEntryKey(list: unknown = []): Entries {
  const keyOf = (each: unknown): unknown =>
    (isRecord(each) ? (each['id'] ?? each['component']) : undefined) ?? JSON.stringify(each);
  return new Map((list as unknown[]).map((each) => [keyOf(each), each]));
}

function listWithDifference(own: Entries, was: Entries, is: Entries): unknown[] {
  const isShared = (key: unknown): boolean => own.has(key) && was.has(key) && is.has(key);
  // Follows a new order of the shared entries, which decides the order of the cards.
  const order = [...is.keys()].filter(isShared);
  const isReordered = !sameValue(order, [...was.keys()].filter(isShared));
  const keys = [...own.keys()]
    .filter((key) => is.has(key) || !was.has(key))
    .map((key) => (isReordered && isShared(key) ? order.shift() : key));
  let next: unknown;
  for (const key of [...is.keys()].toReversed()) {
    const isNew = !was.has(key) && !own.has(key);
    if (isNew) keys.splice(next === undefined ? keys.length : keys.indexOf(next), 0, key);
    if (isNew || own.has(key)) next = key;
  }
  return keys.map((key) =>
    own.has(key) ? withDifference(own.get(key), was.get(key), is.get(key)) : is.get(key),
  );
}
