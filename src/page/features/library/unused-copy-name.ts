/**
 * Returns a name for a copy that no other design has.
 * @param write returns the name of the copy with this number, from 1
 */
export function unusedCopyName(
  name: string,
  taken: ReadonlySet<string>,
  write: (name: string, number: number) => string,
): string {
  // Leave room for the suffix: design names are limited to 512 characters.
  const base = [...name].slice(0, 400).join('');
  let number = 1;
  while (taken.has(write(base, number))) number += 1;
  return write(base, number);
}
