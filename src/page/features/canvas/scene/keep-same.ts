type Flat = Readonly<Record<string, unknown>>;

/** Whether two objects have the same content. */
export function hasSameContent(a: object, b: object): boolean {
  return a === b || hasEqualEntries(a as Flat, b as Flat);
}

function hasEqualEntries(a: Flat, b: Flat): boolean {
  // Key lookups are slow, so the final check for extra keys in `b` is skipped if both objects have
  // the same keys in the same order.
  const others = Object.keys(b);
  let at = 0;
  let isInOrder = true;
  for (const key in a) {
    const mine = a[key];
    const theirs = b[key];
    if (mine !== theirs && !areEqualObjects(mine, theirs)) return false;
    isInOrder &&= others[at] === key;
    at += 1;
  }
  return (isInOrder && at === others.length) || others.every((key) => key in a);
}

function areEqualObjects(a: unknown, b: unknown): boolean {
  return (
    typeof a === 'object' &&
    typeof b === 'object' &&
    a !== null &&
    b !== null &&
    hasEqualEntries(a as Flat, b as Flat)
  );
}

/**
 * Replaces each unchanged item with its previous object, so that only changed ones render again.
 * Returns the previous list if nothing changed.
 */
export function reuseUnchanged<T extends { readonly id: string }>(
  previous: readonly T[],
  next: readonly T[],
  isKept: (before: T, now: T) => boolean = hasSameContent,
): readonly T[] {
  let old: ReadonlyMap<string, T> | undefined;
  const find = (id: string): T | undefined => {
    old ??= new Map(previous.map((each) => [each.id, each]));
    return old.get(id);
  };
  let same = previous.length === next.length;
  const kept = next.map((each, at) => {
    if (each === previous[at]) return each;
    const before = previous[at]?.id === each.id ? previous[at] : find(each.id);
    const reused = before !== undefined && isKept(before, each) ? before : each;
    if (reused !== previous[at]) same = false;
    return reused;
  });
  return same ? previous : kept;
}

/** Creates a {@link reuseUnchanged} that remembers the previous list. */
export function createListReuser<T extends { readonly id: string }>(
  isKept?: (before: T, now: T) => boolean,
): (next: readonly T[]) => readonly T[] {
  let last: readonly T[] = [];
  return (next) => {
    last = reuseUnchanged(last, next, isKept);
    return last;
  };
}
