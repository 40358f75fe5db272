import { memoizeByText } from '../utils/memoize.ts';

/**
 * Normalises a location name, so that `Zone A` and `zone-a` get the same key. As two locations,
 * they would make the design look safer than it is. `dc-1-12` and `dc-11-2` stay different.
 */
export const locationKey = memoizeByText((name): string => {
  const parts = name
    .normalize('NFKC')
    .toLowerCase()
    .match(/[\p{L}\p{M}]+|\p{N}+/gu);
  return parts === null ? name.trim() : parts.join(' ').replace(/(?<!\d) | (?!\d)/g, '');
});

export function isSameLocation(one: string, other: string): boolean {
  return locationKey(one) === locationKey(other);
}

/**
 * Returns keys for fuzzy matching of location names. `own` ignores accents, leading zeros, and the
 * position in a rack, as in `R1 U12`. `near` also ignores a DNS suffix or one typo inside a long word.
 * `near` has each name in a cell such as `fra-1, fra-2`, and `R1` and `1` for `Rack 1`. Other digits
 * and the ends of words count, as in `dc1` and `dc2`, or `siteA` and `siteB`.
 */
export function fuzzyLocationKeys(name: string): {
  own: readonly string[];
  near: readonly string[];
} {
  const lower = name.normalize('NFKC').toLowerCase().replaceAll('ß', 'ss').normalize('NFD');
  const plain = [lower, lower.replaceAll('\u0308', 'e')].map((each) =>
    each
      .replace(/[\u0300-\u036f]/g, '')
      .replace(/(?<!\d)0{1,9}(?=\d)/g, '')
      .replace(/(?<=\w)[ /-]{1,3}u ?\d{1,2}$/, ''),
  );
  const near = plain.flatMap((each) => [
    each.split(/\.[a-z]{2}/)[0] ?? each,
    each.replace(/(?<=^[a-z])[a-z]+ ?(?=\d+$)/, ''),
    each.replace(/^[a-z]+ (?=\S+$)/, ''),
    ...listedNames(each),
    ...typoVariants(each),
  ]);
  return { own: plain.map(locationKey), near: [...plain, ...near].map(locationKey) };
}

/** The names in a text that lists several, each with a digit or a hyphen after its first letter. */
function listedNames(text: string): string[] {
  const names = text.split(/[^a-z\d.-]+/).filter((word) => /^[a-z]+[\d-]/.test(word));
  return names.length > 1 ? names : [];
}

/** The text with one inner letter of a long word left out, or swapped with the next one. */
function typoVariants(text: string): string[] {
  return [...text.matchAll(/[a-z]{6,}/g)].flatMap(({ index, 0: word }) =>
    Array.from({ length: word.length - 3 }, (_, n) => index + 1 + n).flatMap((at) => {
      const [before, one, next] = [text.slice(0, at), text.charAt(at), text.charAt(at + 1)];
      const after = text.slice(at + 2);
      // Skip `ii`, because `siteIII` is not a typo for `siteII`.
      if (one === 'i' && next === 'i') return [];
      return [before + next + after, before + next + one + after];
    }),
  );
}
