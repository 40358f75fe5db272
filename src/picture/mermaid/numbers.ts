import { groupBy } from '../../design/model/utils/group-by.ts';

/**
 * Assigns each element a number for the ids of its shapes, which is unique within its kind. This is the
 * number at the end of its own id, so that it stays the same when other elements are added or removed.
 * If there is none, or it is already used, the smallest free number from 1 is used.
 */
export function assignStableNumbers(
  elements: readonly { readonly id: string; readonly kind?: string }[],
): ReadonlyMap<string, number> {
  const numbers = new Map<string, number>();
  for (const ofKind of groupBy(elements, ({ kind = '' }) => kind).values()) {
    const used = new Set<number>();
    for (const { id } of ofKind) {
      const own = /(?<!\d)\d{1,6}$/.exec(id)?.[0];
      if (own === undefined || used.has(Number(own))) continue;
      used.add(Number(own));
      numbers.set(id, Number(own));
    }
    let free = 1;
    for (const { id } of ofKind) {
      if (numbers.has(id)) continue;
      while (used.has(free)) free += 1;
      used.add(free);
      numbers.set(id, free);
    }
  }
  return numbers;
}
