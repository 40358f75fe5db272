import type { FailureModel } from '../structure/failure-model.ts';
import { StructureFunction } from '../structure/structure-function.ts';
import type { Failing } from './compile.ts';
import { emptySet, noSet, type Family, type MinimalSolutions } from './minimal-solutions.ts';

/** A minimal cut set: positions of its events, ascending. */
export type CutSet = readonly number[];

/** Minimal cut sets, independent of the method that found them. */
export interface CutSetSource {
  /** How many sets have 1, 2, 3 … events. */
  readonly countByOrder: readonly bigint[];
  /** Highest order that was counted completely. Null if all were. */
  readonly completeUpTo: number | null;
  /** Returns at most `most` sets of one order in lexicographic order, after the first `skip`. */
  readonly ofOrder: (order: number, skip: number, most: number) => readonly CutSet[];
}

/** Largest count that a floating-point number holds exactly. */
const exact = Number.MAX_SAFE_INTEGER;

/** All minimal cut sets, from a decision diagram. */
export function cutSetsOfFamily(solutions: MinimalSolutions, root: Family): CutSetSource {
  const counts = cutSetCountsByNode(solutions, root);
  const countByOrder = countsByOrder(counts, solutions, root).slice(1);
  return {
    countByOrder,
    completeUpTo: null,
    ofOrder: (order, skip, most) => {
      const page: Page = { skip, most, found: [] };
      collectCutSetPage(solutions, counts, root, order, [], page);
      return page.found;
    },
  };
}

/** For each node, the number of sets of each size. Larger sizes than the array have none. */
type Counts = readonly (Float64Array | undefined)[];

/**
 * Counts the sets of each size below every node. The counts are inexact beyond 2^53, but still show
 * where sets exist.
 */
function cutSetCountsByNode({ nodes }: MinimalSolutions, root: Family): Counts {
  const counts: (Float64Array | undefined)[] = [];
  counts[noSet] = new Float64Array(0);
  counts[emptySet] = Float64Array.of(1);
  for (const node of reachableNodes(nodes, root)) {
    const low = counts[nodes.low[node]!]!;
    const high = counts[nodes.high[node]!]!;
    const sum = new Float64Array(Math.max(low.length, high.length + 1));
    sum.set(low);
    for (let size = 0; size < high.length; size += 1) sum[size + 1]! += high[size]!;
    counts[node] = sum;
  }
  return counts;
}

function countsByOrder(
  counts: Counts,
  solutions: MinimalSolutions,
  root: Family,
): readonly bigint[] {
  const whole = counts[root]!;
  if (whole.every((count) => count <= exact)) return Array.from(whole, (count) => BigInt(count));
  return bigintCountsByOrder(solutions, root);
}

function bigintCountsByOrder({ nodes }: MinimalSolutions, root: Family): readonly bigint[] {
  const counts: (readonly bigint[])[] = [];
  counts[noSet] = [];
  counts[emptySet] = [1n];
  for (const node of reachableNodes(nodes, root)) {
    const low = counts[nodes.low[node]!]!;
    const high = counts[nodes.high[node]!]!;
    const length = Math.max(low.length, high.length + 1);
    counts[node] = Array.from(
      { length },
      (_, size) => (low[size] ?? 0n) + (size === 0 ? 0n : (high[size - 1] ?? 0n)),
    );
  }
  return counts[root]!;
}

/** Returns the root and all nodes below it, children first. */
function reachableNodes({ low, high }: MinimalSolutions['nodes'], root: Family): number[] {
  const reached = new Uint8Array(root + 1);
  reached[root] = 1;
  const found: number[] = [];
  for (let node = root; node > emptySet; node -= 1) {
    if (reached[node] === 0) continue;
    found.push(node);
    reached[low[node]!] = 1;
    reached[high[node]!] = 1;
  }
  return found.reverse();
}

interface Page {
  /** Number of sets still to skip. */
  skip: number;
  readonly most: number;
  readonly found: CutSet[];
}

/**
 * Collects the cut sets with `left` more events below `node` into `page`. Uses `counts` to skip
 * whole branches.
 */
function collectCutSetPage(
  solutions: MinimalSolutions,
  counts: Counts,
  node: Family,
  left: number,
  chosen: number[],
  page: Page,
): void {
  const count = counts[node]![left] ?? 0;
  if (count === 0 || page.found.length >= page.most) return;
  if (count <= page.skip) {
    page.skip -= count;
    return;
  }
  if (node === emptySet) {
    page.found.push([...chosen]);
    return;
  }
  const { event, low, high } = solutions.nodes;
  chosen.push(event[node]!);
  collectCutSetPage(solutions, counts, high[node]!, left - 1, chosen, page);
  chosen.pop();
  collectCutSetPage(solutions, counts, low[node]!, left, chosen, page);
}

/**
 * Finds the minimal cut sets of the lowest orders by trying all sets of failures, for designs whose
 * decision diagram exceeds the budget. Yields the completed share.
 *
 * @param breaks whether the service is unavailable with the current failures
 * @param mostWork number of structure parts to evaluate
 */
export function* searchCutSets(
  plan: FailureModel,
  events: readonly Failing[],
  breaks: (fn: StructureFunction) => boolean,
  mostWork: number,
): Generator<number, CutSetSource> {
  const fn = new StructureFunction(plan.structure);
  const byOrder: CutSet[][] = [];
  const works = costsOfAffordableSizes(events.length, evaluationCost(plan), mostWork);
  const total = works.reduce((sum, work) => sum + work, 0);
  let done = 0;
  for (const [at, work] of works.entries()) {
    const order = at + 1;
    const smaller = byOrder.flat();
    const found: CutSet[] = [];
    const chosen: number[] = [];
    const steps = visitFatalSets(events, fn, breaks, order, 0, chosen, () => {
      const failed = new Set(chosen);
      if (smaller.some((set) => set.every((event) => failed.has(event)))) return;
      found.push([...chosen]);
    });
    for (const share of steps) yield (done + share * work) / total;
    done += work;
    byOrder.push(found);
  }
  const countByOrder = byOrder.map((sets) => BigInt(sets.length));
  while (countByOrder.at(-1) === 0n) countByOrder.pop();
  return {
    countByOrder,
    completeUpTo: works.length === events.length ? null : works.length,
    ofOrder: (order, skip, most) => (byOrder[order - 1] ?? []).slice(skip, skip + most),
  };
}

/**
 * Estimates the cost of evaluating one set of failures, as the number of masters, voters, backends
 * and targets.
 */
function evaluationCost({ structure }: FailureModel): number {
  const { clusters, masters, balancers, endpointTargets } = structure;
  let parts = 1 + masters.length;
  for (const { voters } of clusters) parts += voters.length;
  for (const { masters: backends } of balancers) parts += 1 + backends.length;
  for (const { targets } of endpointTargets) parts += 1 + targets.length;
  return parts;
}

/**
 * Returns the cost of trying all sets of 1, 2, 3 … failures, for as many sizes as fit in
 * `mostWork`.
 */
function costsOfAffordableSizes(events: number, parts: number, mostWork: number): number[] {
  const works: number[] = [];
  let left = mostWork;
  for (let order = 1; order <= events; order += 1) {
    const work = countCombinations(events, order) * parts;
    left -= work;
    if (left < 0) break;
    works.push(work);
  }
  return works;
}

/** Visits all sets that make the service unavailable, except supersets of sets that already do. */
function* visitFatalSets(
  events: readonly Failing[],
  fn: StructureFunction,
  breaks: (fn: StructureFunction) => boolean,
  missing: number,
  from: number,
  chosen: number[],
  visit: () => void,
): Generator<number, void> {
  for (let at = from; at <= events.length - missing; at += 1) {
    const { kills } = events[at]!;
    chosen.push(at);
    fn.fail(kills);
    fn.run();
    if (missing === 1) {
      if (breaks(fn)) visit();
    } else if (!breaks(fn))
      yield* visitFatalSets(events, fn, breaks, missing - 1, at + 1, chosen, visit);
    fn.repair(kills);
    chosen.pop();
    if (chosen.length === 0) yield at / events.length;
  }
}

function countCombinations(n: number, k: number): number {
  let result = 1;
  for (let i = 0; i < k; i += 1) result = (result * (n - i)) / (i + 1);
  return result;
}
