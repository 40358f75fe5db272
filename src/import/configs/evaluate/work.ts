/** Thrown when a project has used up its steps. */
export class TooMuchWork extends Error {}

/** A large project needs about a quarter of these for one inventory. */
const mostSteps = 1_500_000;
const charactersInStep = 16;

/**
 * Counts the work for one import, because templates and tasks can loop, include themselves and
 * double their values. Each value that is made counts with its size, which also limits the memory.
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

  /** Counts a value with all its parts, and returns it. A part that occurs twice counts twice. */
  weigh<Value>(value: Value): Value {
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

  /** A regular expression of the project. Undefined if it is invalid or may take very long. */
  expression(source: string, flags: string, length: number): RegExp | undefined {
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
