import { no, yes, type Bdd, type BddManager } from './bdd.ts';

/**
 * The numbers of all events that take one part down, ascending: failures of its domains, its host
 * and its own processes.
 */
export type Chain = readonly number[];

/** A pseudo-event that has always happened. It starts the chain of a part that never works. */
export const always = -1;

/** The function "some event of the chain has happened". */
export function anyEventBdd(bdds: BddManager, chain: Chain): Bdd {
  if (chain[0] === always) return yes;
  let failed = no;
  for (let at = chain.length - 1; at >= 0; at -= 1) failed = bdds.makeNode(chain[at]!, failed, yes);
  return failed;
}

/** Merges chains. A part that needs several others fails with any of their events. */
export function mergeEventChains(...chains: readonly Chain[]): Chain {
  const [first = [], second] = chains;
  if (second === undefined) return first;
  return [...new Set(chains.flat())].sort((a, b) => a - b);
}

/**
 * Returns the function "at least `count` of the chains have failed". If the chains form a tree (as
 * for parts on hosts in nested domains), the diagram is built directly, from the last chain to the
 * first. Only the number of failed chains so far matters, so this takes one step per node.
 * Otherwise the diagram is built from single operations, which is slower.
 */
export function atLeastFailed(bdds: BddManager, chains: readonly Chain[], count: number): Bdd {
  if (count <= 0) return yes;
  if (count > chains.length) return no;
  const sound = chains.filter(([first]) => first !== always);
  if (sound.length < chains.length) {
    return atLeastFailed(bdds, sound, count - chains.length + sound.length);
  }
  const sorted = chains.toSorted(compareChains);
  const tree = prefixTreeOf(sorted);
  return tree === undefined
    ? thresholdBddByCombining(bdds, sorted, count)
    : thresholdBddFromTree(bdds, sorted, tree, count);
}

interface Tree {
  /** For each chain, the number of leading events that it shares with the previous chain. */
  readonly shared: readonly number[];
  /** For each event, the index after the last chain that contains it. */
  readonly end: ReadonlyMap<number, number>;
}

/**
 * Finds the shared prefixes of sorted chains. Undefined if the chains are not the paths of one tree
 * in the order of the events.
 */
function prefixTreeOf(chains: readonly Chain[]): Tree | undefined {
  const shared: number[] = [];
  const end = new Map<number, number>();
  let before: Chain = [];
  for (const [at, chain] of chains.entries()) {
    let common = 0;
    while (common < chain.length && chain[common] === before[common]) common += 1;
    const fresh = chain[common];
    // In a tree, the first unshared event (`fresh`) comes after all events of the previous chain. A
    // duplicate chain has no unshared event.
    const last = before.at(-1);
    if (fresh !== undefined && last !== undefined && fresh <= last) return undefined;
    if (fresh === undefined && at > 0 && before.length > chain.length) return undefined;
    for (let depth = common; depth < chain.length; depth += 1) {
      if (end.has(chain[depth]!)) return undefined;
    }
    for (const event of chain) end.set(event, at + 1);
    shared.push(common);
    before = chain;
  }
  return { shared, end };
}

function thresholdBddFromTree(
  bdds: BddManager,
  chains: readonly Chain[],
  { shared, end }: Tree,
  count: number,
): Bdd {
  const total = chains.length;
  /**
   * `from[chain][failed]`: the function that starts at the chain's own events, if `failed` chains
   * before it have failed.
   */
  const from: Int32Array[] = [];
  const bddFrom = (at: number, failed: number): Bdd => {
    if (failed >= count) return yes;
    if (failed + total - at < count) return no;
    return from[at]![failed]!;
  };
  for (let at = total - 1; at >= 0; at -= 1) {
    const chain = chains[at]!;
    const fewest = Math.max(0, count - (total - at));
    const most = Math.min(at, count - 1);
    const row = new Int32Array(most + 1);
    from[at] = row;
    for (let failed = fewest; failed <= most; failed += 1) {
      let rest = bddFrom(at + 1, failed);
      for (let depth = chain.length - 1; depth >= shared[at]!; depth -= 1) {
        const event = chain[depth]!;
        const after = end.get(event)!;
        rest = bdds.makeNode(event, rest, bddFrom(after, failed + after - at));
      }
      row[failed] = rest;
    }
  }
  return bddFrom(0, 0);
}

/** Adds one chain at a time: `reached[n]` means that at least n chains so far have failed. */
function thresholdBddByCombining(bdds: BddManager, chains: readonly Chain[], count: number): Bdd {
  const reached = new Int32Array(count + 1).fill(no);
  reached[0] = yes;
  for (const chain of chains.toReversed()) {
    const failed = anyEventBdd(bdds, chain);
    for (let many = count; many > 0; many -= 1) {
      reached[many] = bdds.ifThenElse(failed, reached[many - 1]!, reached[many]!);
    }
  }
  return reached[count]!;
}

function compareChains(a: Chain, b: Chain): number {
  const length = Math.min(a.length, b.length);
  for (let at = 0; at < length; at += 1) {
    const difference = a[at]! - b[at]!;
    if (difference !== 0) return difference;
  }
  return a.length - b.length;
}
