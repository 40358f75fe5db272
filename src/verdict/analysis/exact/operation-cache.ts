import { BudgetExceeded, hashTriple } from './node-store.ts';

/** Maximum number of computed operations for each allowed node. */
export const operationsPerNode = 2;

/** Number of integers in one cache line: three operands and the result. */
const lineLength = 4;
const firstLines = 1 << 12;
/** Maximum number of cache lines, which take 64 MB. */
const mostLines = 1 << 22;

/**
 * Caches the results of operations on nodes, by their operands. If two results share a line, the
 * later one replaces the earlier one. Losing too many results makes an operation exponentially
 * slow, so the cache grows as soon as many lines have been overwritten.
 */
export class OperationCache {
  #lines = new Int32Array(firstLines * lineLength);
  #overwritten = 0;
  #left: number;

  /** @param mostResults `BudgetExceeded` is thrown if more results would have to be computed. */
  constructor(mostResults: number) {
    this.#left = mostResults;
  }

  /** Returns the cached result, or -1. `a` must not be 0, which marks an empty line. */
  get(a: number, b: number, c: number): number {
    const lines = this.#lines;
    const at = hashTriple(a, b, c) & (lines.length / lineLength - 1);
    const line = at * lineLength;
    return lines[line] === a && lines[line + 1] === b && lines[line + 2] === c
      ? lines[line + 3]!
      : -1;
  }

  /** Stores `result` and returns it, so that callers can write `return cache.set(…)`. */
  set(a: number, b: number, c: number, result: number): number {
    this.#left -= 1;
    if (this.#left < 0) throw new BudgetExceeded();
    if (this.#overwritten * 4 > this.#lines.length / lineLength) this.#grow();
    if (this.#put(this.#lines, a, b, c, result)) this.#overwritten += 1;
    return result;
  }

  /** Returns true if another result was overwritten. */
  #put(lines: Int32Array, a: number, b: number, c: number, result: number): boolean {
    const line = (hashTriple(a, b, c) & (lines.length / lineLength - 1)) * lineLength;
    const clash = lines[line] !== 0;
    lines[line] = a;
    lines[line + 1] = b;
    lines[line + 2] = c;
    lines[line + 3] = result;
    return clash;
  }

  #grow(): void {
    this.#overwritten = 0;
    const old = this.#lines;
    if (old.length >= mostLines * lineLength) return;
    const grown = new Int32Array(old.length * 4);
    for (let line = 0; line < old.length; line += lineLength) {
      if (old[line] === 0) continue;
      this.#put(grown, old[line]!, old[line + 1]!, old[line + 2]!, old[line + 3]!);
    }
    this.#lines = grown;
  }
}
