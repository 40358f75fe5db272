/** Thrown when the simulation of a project exceeds its budget or a nesting limit. */
export class TooMuchWork extends Error {}

/**
 * The number of evaluation steps that one import may take. A large Ansible project needs about a
 * quarter for one inventory.
 */
const mostSteps = 1_500_000;
const charactersInStep = 16;

/**
 * Limits the work of one import, because templates and tasks can loop, include themselves and grow
 * values exponentially. Each created value is charged by its size, which also limits memory.
 */
export class Work {
  #left = mostSteps;

  spend(steps: number): void {
    this.#left -= steps;
    if (this.#left < 0) throw new TooMuchWork();
  }

  spendOnText(length: number): void {
    this.spend(1 + length / charactersInStep);
  }

  /**
   * Charges the deep size of `value` to the budget, and returns `value`. A part that occurs twice
   * is charged twice.
   */
  spendOnValue<Value>(value: Value): Value {
    const open: unknown[] = [value];
    while (open.length > 0) {
      const each = open.pop();
      this.spendOnText(typeof each === 'string' ? each.length : 0);
      if (typeof each !== 'object' || each === null) continue;
      const parts = Array.isArray(each) ? each : Object.entries(each).flat();
      this.spend(parts.length / 4);
      for (const part of parts) open.push(part);
    }
    return value;
  }

  /**
   * Compiles a regex from the imported project. Undefined if it is invalid, or may backtrack for
   * too long on a text of `length`.
   */
  compileRegex(source: string, flags: string, length: number): RegExp | undefined {
    const bare = source.replace(/\\./g, 'x').replaceAll('(?', '(');
    const count = (signs: RegExp): number => bare.match(signs)?.length ?? 0;
    const starts = bare.startsWith('^') || flags.includes('y') ? 0 : 1;
    const tries = (length + 1) ** (count(/[*+{]/g) + starts) * 2 ** count(/[?|]/g);
    if (/\)[*+{]/.test(bare) || tries > 1e8) return undefined;
    this.spend(tries / 2_000);
    try {
      return new RegExp(source.replaceAll('(?P<', '(?<'), flags);
    } catch {
      return undefined;
    }
  }
}
