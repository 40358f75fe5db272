/** Maximum number of results. The cache is cleared when it is full. */
const mostKept = 50_000;

export type Remembered<T> = (id: string, facts: readonly unknown[], compute: () => T) => T;

/**
 * Caches a result per id until one of its dependencies (`facts`) changes. After an edit, most of a
 * drawing is unchanged, and comparing is much faster than computing it again.
 */
export function memoizeByDependencies<T>(): Remembered<T> {
  const known = new Map<string, { readonly facts: readonly unknown[]; readonly result: T }>();
  return (id, facts, compute) => {
    const before = known.get(id);
    const same =
      before?.facts.length === facts.length && facts.every((fact, at) => fact === before.facts[at]);
    if (same) return before.result;
    const result = compute();
    if (known.size >= mostKept) known.clear();
    known.set(id, { facts, result });
    return result;
  };
}
