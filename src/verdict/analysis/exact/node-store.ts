/**
 * Thrown if a computation exceeds its budget. The caller reports it and offers a smaller result.
 */
export class BudgetExceeded extends Error {
  constructor() {
    super('the computation would exceed its budget');
  }
}

/** The result, or undefined if it would exceed the budget. */
export function withinBudget<T>(compute: () => T): T | undefined {
  try {
    return compute();
  } catch (error) {
    if (error instanceof BudgetExceeded) return undefined;
    throw error;
  }
}

const firstCapacity = 1 << 12;

/** Event number of the constants. It sorts after every real event. */
const noEvent = 0x7fffffff;

/**
 * Unique nodes of a decision diagram. Each has an event and two children. Nodes 0 and 1 are the
 * constants. A node has a larger number than its children. Large designs need millions of nodes, so
 * they are stored in typed arrays that grow up to a budget.
 */
export class NodeStore {
  readonly #most: number;
  #size = 2;
  #table = new Int32Array(firstCapacity * 2);
  event = new Int32Array(firstCapacity);
  low = new Int32Array(firstCapacity);
  high = new Int32Array(firstCapacity);

  /** @param most {@link BudgetExceeded} is thrown if more nodes are needed. */
  constructor(most: number) {
    this.#most = most;
    this.event.fill(noEvent, 0, 2);
  }

  /** Number of nodes, including the two constants. */
  get size(): number {
    return this.#size;
  }

  /** Current capacity, a power of two. */
  get capacity(): number {
    return this.event.length;
  }

  /** Returns the node with this content, and creates it if necessary. */
  getOrCreate(event: number, low: number, high: number): number {
    const table = this.#table;
    const mask = table.length - 1;
    let at = hashTriple(event, low, high) & mask;
    for (let found = table[at]!; found !== 0; found = table[at]!) {
      if (this.event[found] === event && this.low[found] === low && this.high[found] === high) {
        return found;
      }
      at = (at + 1) & mask;
    }
    if (this.#size >= this.#most) throw new BudgetExceeded();
    const node = this.#size;
    this.#size += 1;
    if (node >= this.capacity) this.#grow();
    this.event[node] = event;
    this.low[node] = low;
    this.high[node] = high;
    if (this.#table === table) table[at] = node;
    else this.#addToTable(node);
    return node;
  }

  #grow(): void {
    const capacity = this.capacity * 2;
    this.event = growArray(this.event, capacity);
    this.low = growArray(this.low, capacity);
    this.high = growArray(this.high, capacity);
    this.#table = new Int32Array(capacity * 2);
    for (let node = 2; node < this.#size - 1; node += 1) this.#addToTable(node);
  }

  #addToTable(node: number): void {
    const mask = this.#table.length - 1;
    let at = hashTriple(this.event[node]!, this.low[node]!, this.high[node]!) & mask;
    while (this.#table[at] !== 0) at = (at + 1) & mask;
    this.#table[at] = node;
  }
}

function growArray(old: Int32Array, capacity: number): Int32Array<ArrayBuffer> {
  const copy = new Int32Array(capacity);
  copy.set(old);
  return copy;
}

/** Hashes three integers to 32 bits. */
export function hashTriple(a: number, b: number, c: number): number {
  let mixed = Math.imul(a, 0x9e3779b1) ^ Math.imul(b, 0x85ebca6b) ^ Math.imul(c, 0xc2b2ae35);
  mixed ^= mixed >>> 15;
  mixed = Math.imul(mixed, 0x2c1b3c6d);
  return mixed ^ (mixed >>> 13);
}
