import type { CutSetGroup, CutSetPart } from './analysis.ts';
import type { CutSet } from './cut-sets.ts';

/**
 * Groups the minimal cut sets of one order in a readable way: "any 2 of etcd-1, etcd-2, etcd-3",
 * "one of zone-a, master-1 and one of zone-b, master-2". The groups cover exactly the given sets.
 *
 * Two elements are equivalent if swapping them does not change the family of sets. First, sets with
 * the same number of elements from each equivalence class form a group, which contains every such
 * choice. Then classes are treated as blocks: groups that differ only in the blocks they choose
 * from are merged if every choice of blocks exists.
 *
 * @param sets all sets of one order, each ascending
 */
export function groupCutSets(
  sets: readonly CutSet[],
  idOf: (event: number) => string,
): readonly CutSetGroup[] {
  const family = new Set(sets.map(keyOf));
  const classOf = equivalenceClasses(sets, family);
  const bySignature = new Map<string, { members: CutSet[]; parts: ReadonlyMap<number, number> }>();
  for (const set of sets) {
    const parts = countBy(set, (event) => classOf.get(event)!);
    const key = [...parts].sort(([a], [b]) => a - b).join(' ');
    const known = bySignature.get(key);
    if (known === undefined) bySignature.set(key, { members: [set], parts });
    else known.members.push(set);
  }
  const membersOf = new Map<number, number[]>();
  for (const [event, own] of classOf) membersOf.set(own, [...(membersOf.get(own) ?? []), event]);
  const groups = [...bySignature.values()].map(({ members, parts }): Group => ({
    example: members[0]!,
    count: members.length,
    parts: [...parts].map(([own, choose]) => ({ own, choose })),
  }));
  return mergeCutSetGroups(groups, membersOf).map(({ example, count, parts }) => ({
    order: example.length,
    count,
    parts: parts.map((part): CutSetPart => ({
      choose: part.choose,
      blocks: part.blocks.map((block) => block.map(idOf)),
    })),
    example: example.map(idOf),
  }));
}

interface Group {
  readonly example: CutSet;
  readonly count: number;
  /** How many events (`choose`) each cut set takes from each equivalence class (`own`). */
  readonly parts: readonly { readonly own: number; readonly choose: number }[];
}

interface MergedGroup {
  readonly example: CutSet;
  readonly count: number;
  readonly parts: readonly { choose: number; blocks: readonly (readonly number[])[] }[];
}

function keyOf(set: Iterable<number>): string {
  return [...set].join(' ');
}

function countBy<T>(items: readonly T[], keyFor: (item: T) => number): Map<number, number> {
  const counts = new Map<number, number>();
  for (const item of items) {
    const key = keyFor(item);
    counts.set(key, (counts.get(key) ?? 0) + 1);
  }
  return counts;
}

/** Maps each event to its equivalence class, which is named after its first event. */
function equivalenceClasses(
  sets: readonly CutSet[],
  family: ReadonlySet<string>,
): Map<number, number> {
  const holders = new Map<number, CutSet[]>();
  for (const set of sets) {
    for (const event of set) {
      const list = holders.get(event);
      if (list === undefined) holders.set(event, [set]);
      else list.push(set);
    }
  }
  const classOf = new Map<number, number>();
  const firsts: number[] = [];
  for (const event of [...holders.keys()].sort((a, b) => a - b)) {
    const alike = firsts.find((first) => mayBeSwapped(first, event, holders, family));
    classOf.set(event, alike ?? event);
    if (alike === undefined) firsts.push(event);
  }
  return classOf;
}

function mayBeSwapped(
  one: number,
  other: number,
  holders: ReadonlyMap<number, readonly CutSet[]>,
  family: ReadonlySet<string>,
): boolean {
  const [ofOne, ofOther] = [holders.get(one) ?? [], holders.get(other) ?? []];
  if (ofOne.length !== ofOther.length) return false;
  // Both events are in the same number of sets, so checking one direction is enough.
  return ofOne.every(
    (set) => set.includes(other) || family.has(keyOf(replaceEvent(set, one, other))),
  );
}

function replaceEvent(set: CutSet, one: number, other: number): number[] {
  return set.map((event) => (event === one ? other : event)).sort((a, b) => a - b);
}

/**
 * Treats the classes that contribute one element as blocks. Merges groups that are otherwise equal,
 * if every choice of the same number of blocks exists.
 */
function mergeCutSetGroups(
  groups: readonly Group[],
  membersOf: ReadonlyMap<number, readonly number[]>,
): readonly MergedGroup[] {
  const merged: MergedGroup[] = [];
  const open = new Map(groups.map((group) => [signatureOf(group), group]));
  for (const group of groups) {
    if (open.get(signatureOf(group)) !== group) continue;
    const blocks = group.parts.filter(({ choose }) => choose === 1).map(({ own }) => own);
    const rest = group.parts.filter(({ choose }) => choose !== 1);
    const all = extendBlocks(group, blocks, open);
    const taken = combinationsOf(all, blocks.length).map((choice) =>
      signatureOfParts(rest, choice),
    );
    let count = 0;
    for (const key of taken) {
      count += open.get(key)?.count ?? 0;
      open.delete(key);
    }
    const parts = rest.map(({ own, choose }) => ({
      choose,
      blocks: (membersOf.get(own) ?? []).map((event) => [event]),
    }));
    const blockPart = { choose: blocks.length, blocks: all.map((own) => membersOf.get(own) ?? []) };
    merged.push({
      example: group.example,
      count,
      parts: blocks.length === 0 ? parts : [...parts, ...splitIntoOneOfParts(blockPart)],
    });
  }
  return merged;
}

/** Simplifies a part that takes an element from every block into one “one of …” part per block. */
function splitIntoOneOfParts(part: {
  choose: number;
  blocks: readonly (readonly number[])[];
}): MergedGroup['parts'] {
  const [only, ...more] = part.blocks;
  if (only !== undefined && more.length === 0) {
    return [{ choose: 1, blocks: only.map((event) => [event]) }];
  }
  if (part.choose < part.blocks.length) return [part];
  // One element is taken from every block: "one of … and one of …".
  return part.blocks.map((block) => ({ choose: 1, blocks: block.map((event) => [event]) }));
}

/**
 * Adds more equivalence classes to `blocks`, as long as every choice of `blocks.length` of them is
 * still a group in `open`.
 */
function extendBlocks(
  group: Group,
  blocks: readonly number[],
  open: ReadonlyMap<string, Group>,
): readonly number[] {
  const rest = group.parts.filter(({ choose }) => choose !== 1);
  if (blocks.length === 0) return blocks;
  let all = [...blocks];
  const candidates = new Set(
    [...open.values()].flatMap(({ parts }) =>
      parts.filter(({ choose }) => choose === 1).map(({ own }) => own),
    ),
  );
  for (const candidate of candidates) {
    if (all.includes(candidate) || rest.some(({ own }) => own === candidate)) continue;
    const fits = combinationsOf(all, blocks.length - 1).every((choice) =>
      open.has(signatureOfParts(rest, [...choice, candidate])),
    );
    if (fits) all = [...all, candidate];
  }
  return all;
}

function signatureOf({ parts }: Group): string {
  return signatureOfParts(
    parts.filter(({ choose }) => choose !== 1),
    parts.filter(({ choose }) => choose === 1).map(({ own }) => own),
  );
}

function signatureOfParts(rest: Group['parts'], blocks: readonly number[]): string {
  const parts = [...rest.map(({ own, choose }) => [own, choose]), ...blocks.map((own) => [own, 1])];
  return parts
    .sort(([a = 0], [b = 0]) => a - b)
    .map((part) => part.join('x'))
    .join(' ');
}

/** Returns all combinations of `many` items. */
function combinationsOf<T>(items: readonly T[], many: number): T[][] {
  if (many === 0) return [[]];
  return items.flatMap((item, at) =>
    combinationsOf(items.slice(at + 1), many - 1).map((rest) => [item, ...rest]),
  );
}
