import { no, yes, type Bdd, type BddManager } from './bdd.ts';
import { NodeStore } from './node-store.ts';
import { OperationCache, operationsPerNode } from './operation-cache.ts';

/** A family of sets of events, as the number of its root node. */
export type Family = number;

/** The family without any set, and the family with only the empty set. */
export const noSet: Family = 0;
export const emptySet: Family = 1;

/**
 * The minimal sets of failures for which a function is true, as a zero-suppressed decision diagram
 * (Minato 1993; Rauzy 1993). `low` of a node has the sets without its event. `high` has the sets
 * with it, from which the event itself is omitted. A set is minimal if the function is true when
 * exactly its elements have failed, and false for every proper subset. This also holds for
 * functions that further failures make false again.
 */
export class MinimalSolutions {
  readonly #bdds: BddManager;
  readonly nodes: NodeStore;
  readonly #known: OperationCache;

  /** @param mostNodes `BudgetExceeded` is thrown if more are needed. */
  constructor(bdds: BddManager, mostNodes: number) {
    this.#bdds = bdds;
    this.nodes = new NodeStore(mostNodes);
    this.#known = new OperationCache(mostNodes * operationsPerNode);
  }

  solve(root: Bdd): Family {
    const { event, low, high } = this.#bdds.nodes;
    const solutions = new Int32Array(root + 2);
    solutions[no] = noSet;
    solutions[yes] = emptySet;
    for (const node of this.#bdds.nodesOf(root)) {
      const without = solutions[low[node]!]!;
      // A set with this event is minimal only if it contains no solution without the event.
      const having = this.#withoutSupersets(solutions[high[node]!]!, without);
      solutions[node] = this.#makeNode(event[node]!, without, having);
    }
    return solutions[root]!;
  }

  #makeNode(event: number, low: Family, high: Family): Family {
    return high === noSet ? low : this.nodes.getOrCreate(event, low, high);
  }

  /** Returns the sets of the left family that contain no set of the right family. */
  #withoutSupersets(left: Family, right: Family): Family {
    if (left === noSet || left === right) return noSet;
    const { event, low, high } = this.nodes;
    const leftEvent = event[left]!;
    let other = right;
    // Skip the sets of `right` with an event that no set of `left` has. They cannot be subsets.
    while (event[other]! < leftEvent) other = low[other]!;
    if (other === noSet) return left;
    if (other === emptySet || left === other) return noSet;
    const known = this.#known.get(left, other, 0);
    if (known >= 0) return known;
    const [lowLeft, highLeft] = [low[left]!, high[left]!];
    let result: Family;
    if (leftEvent < event[other]!) {
      result = this.#makeNode(
        leftEvent,
        this.#withoutSupersets(lowLeft, other),
        this.#withoutSupersets(highLeft, other),
      );
    } else {
      const [lowOther, highOther] = [low[other]!, high[other]!];
      const having = this.#withoutSupersets(this.#withoutSupersets(highLeft, highOther), lowOther);
      result = this.#makeNode(leftEvent, this.#withoutSupersets(lowLeft, lowOther), having);
    }
    return this.#known.set(left, other, 0, result);
  }
}
