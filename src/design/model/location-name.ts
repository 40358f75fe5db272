/**
 * Equal for two spellings of one location, such as `Zone A` and `zone-a`. Otherwise a slip of the
 * keyboard would make a design look safer than it is. `dc-1-12` and `dc-11-2` stay different.
 */
export function locationKey(name: string): string {
  const parts = name
    .normalize('NFKC')
    .toLowerCase()
    .match(/[\p{L}\p{M}]+|\p{N}+/gu);
  return parts === null ? name.trim() : parts.join(' ').replace(/(?<!\d) | (?!\d)/g, '');
}

export function isSameLocation(one: string, other: string): boolean {
  return locationKey(one) === locationKey(other);
}
