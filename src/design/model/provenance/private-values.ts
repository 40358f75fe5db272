/**
 * The cells and comments of imported files that `quorate/v1` stored. Each stays with its entry of
 * `checks.unknown` or `checks.leftOut`, and is removed with it. It could be a password, so the verdict
 * never reads it, and `publishableDesign` removes it. Imports store none.
 */
import type { Topology } from '../topology.ts';
import { secretMask } from '../secrets/secret-patterns.ts';
import { memoizeWeak } from '../utils/memoize.ts';

/** The key of a private value. Versions that do not know it still mask it, because of its last word. */
export const privateValueKey = 'possiblePassword';

/** The `fact` of an entry that only holds a private value of a host. It raises no question. */
export const unusedCellFact = 'unused-cell';

interface Entry {
  readonly [privateValueKey]?: string | undefined;
}

/** The private value of an entry. Undefined if it has none, or if a copy has only its mask. */
export function privateValueOf({ [privateValueKey]: value }: Entry): string | undefined {
  return value === secretMask ? undefined : value;
}

/** The design without its private values. A design that has none is returned as it is. */
export const withoutPrivateValues = memoizeWeak((topology: Topology): Topology => {
  const { unknown = [], leftOut = [], ...checks } = topology.checks;
  if (![unknown, leftOut].some((list) => list.some((each) => privateValueKey in each)))
    return topology;
  const asked = unknown.filter(({ fact }) => fact !== unusedCellFact);
  return {
    ...topology,
    checks: {
      ...checks,
      ...(asked.length > 0 && { unknown: asked.map(withoutValue) }),
      ...(leftOut.length > 0 && { leftOut: leftOut.map(withoutValue) }),
    },
  };
});

function withoutValue<Own extends Entry>(entry: Own): Own {
  const { [privateValueKey]: _, ...rest } = entry;
  return rest as Own;
}
