import { NodeStore } from './node-store.ts';
import { OperationCache, operationsPerNode } from './operation-cache.ts';

/** A Boolean function of the events, as the number of its root node. */
export type Bdd = number;

/** The constant functions: false and true for every set of failures. */
export const no: Bdd = 0;
export const yes: Bdd = 1;

/**
 * Operation codes. `and` and `or` have two operands, and use these as the third part of their cache
 * key.
 */
const and = -1;
const or = -2;

/**
 * Reduced ordered binary decision diagrams (Bryant 1986). Events are numbered from 0 in variable
 * order, and the high branch means that the event has happened. There are no complement edges, so
 * that counting and listing can follow the nodes directly. Operations recurse once per event, so
 * the caller must limit designs to a few thousand events.
 */
export class BddManager {
  readonly nodes: NodeStore;
  readonly #known: OperationCache;

  /** @param mostNodes `BudgetExceeded` is thrown if more are needed. */
  constructor(mostNodes: number) {
    this.nodes = new NodeStore(mostNodes);
    this.#known = new OperationCache(mostNodes * operationsPerNode);
  }

  /**
   * Returns the node for an event: `low` if it has not happened, `high` if it has. Both may depend
   * only on later events.
   */
  makeNode(event: number, low: Bdd, high: Bdd): Bdd {
    return low === high ? low : this.nodes.getOrCreate(event, low, high);
  }

  and(left: Bdd, right: Bdd): Bdd {
    if (left === right || right === yes) return left;
    if (left === yes) return right;
    if (left === no || right === no) return no;
    const a = Math.min(left, right);
    const b = Math.max(left, right);
    const known = this.#known.get(a, b, and);
    if (known >= 0) return known;
    const { event } = this.nodes;
    const top = Math.min(event[a]!, event[b]!);
    const result = this.makeNode(
      top,
      this.and(this.#lowAt(a, top), this.#lowAt(b, top)),
      this.and(this.#highAt(a, top), this.#highAt(b, top)),
    );
    return this.#known.set(a, b, and, result);
  }

  or(left: Bdd, right: Bdd): Bdd {
    if (left === right || right === no) return left;
    if (left === no) return right;
    if (left === yes || right === yes) return yes;
    const a = Math.min(left, right);
    const b = Math.max(left, right);
    const known = this.#known.get(a, b, or);
    if (known >= 0) return known;
    const { event } = this.nodes;
    const top = Math.min(event[a]!, event[b]!);
    const result = this.makeNode(
      top,
      this.or(this.#lowAt(a, top), this.#lowAt(b, top)),
      this.or(this.#highAt(a, top), this.#highAt(b, top)),
    );
    return this.#known.set(a, b, or, result);
  }

  /** If-then-else: `then` where the condition is true, `otherwise` where it is false. */
  ifThenElse(condition: Bdd, then: Bdd, otherwise: Bdd): Bdd {
    if (condition === yes || then === otherwise) return then;
    if (condition === no) return otherwise;
    if (then === yes) return this.or(condition, otherwise);
    if (otherwise === no) return this.and(condition, then);
    const known = this.#known.get(condition, then, otherwise);
    if (known >= 0) return known;
    const { event } = this.nodes;
    const top = Math.min(event[condition]!, event[then]!, event[otherwise]!);
    const low = this.ifThenElse(
      this.#lowAt(condition, top),
      this.#lowAt(then, top),
      this.#lowAt(otherwise, top),
    );
    const high = this.ifThenElse(
      this.#highAt(condition, top),
      this.#highAt(then, top),
      this.#highAt(otherwise, top),
    );
    const result = this.makeNode(top, low, high);
    return this.#known.set(condition, then, otherwise, result);
  }

  not(node: Bdd): Bdd {
    return this.ifThenElse(node, no, yes);
  }

  /** Returns the nodes of a function without the constants. Children come before their parents. */
  nodesOf(root: Bdd): Int32Array {
    const { low, high } = this.nodes;
    const reached = new Uint8Array(root + 1);
    reached[root] = 1;
    let count = 0;
    // Children have smaller numbers than their parents, so one descending loop finds all nodes.
    for (let node = root; node > yes; node -= 1) {
      if (reached[node] === 0) continue;
      reached[low[node]!] = 1;
      reached[high[node]!] = 1;
      count += 1;
    }
    const found = new Int32Array(count);
    let at = 0;
    for (let node = yes + 1; node <= root; node += 1) {
      if (reached[node] === 1) {
        found[at] = node;
        at += 1;
      }
    }
    return found;
  }

  #lowAt(node: Bdd, event: number): Bdd {
    return this.nodes.event[node] === event ? this.nodes.low[node]! : node;
  }

  #highAt(node: Bdd, event: number): Bdd {
    return this.nodes.event[node] === event ? this.nodes.high[node]! : node;
  }
}
