/**
 * Assigns each component a number for the ids of its shapes. This is the number at the end of its
 * own id, so that it stays the same when other components are added or removed. If there is none,
 * or it is already used, the smallest free number from 1 is used.
 */
export function assignStableNumbers(
  components: readonly { readonly id: string }[],
): ReadonlyMap<string, number> {
  const numbers = new Map<string, number>();
  const used = new Set<number>();
  for (const { id } of components) {
    const own = /(?<!\d)\d{1,6}$/.exec(id)?.[0];
    if (own === undefined || used.has(Number(own))) continue;
    used.add(Number(own));
    numbers.set(id, Number(own));
  }
  let free = 1;
  for (const { id } of components) {
    if (numbers.has(id)) continue;
    while (used.has(free)) free += 1;
    used.add(free);
    numbers.set(id, free);
  }
  return numbers;
}
