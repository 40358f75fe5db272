/**
 * Matches the prefix of an encoded design of any version. Duplicated here to avoid importing the
 * large decoder.
 */
const carried = /^quorate\d+:/;

/**
 * Returns the encoded design from a link or its fragment (with `#`): `#quorate1:…` or
 * `#d=quorate1:…`, even if a mail program has escaped the colon. Undefined if the fragment has
 * another purpose.
 */
export function encodedDesignInLink(link: string): string | undefined {
  const at = link.indexOf('#');
  if (at < 0) return undefined;
  const word = link
    .slice(at + 1)
    .replace(/^d(?:=|%3d)/i, '')
    .replace(/^(quorate\d+)%3a/i, '$1:');
  return carried.test(word) ? word : undefined;
}

/**
 * Returns the encoded design from a text that consists only of a link or the encoded design itself.
 */
export function encodedDesignInText(text: string): string | undefined {
  const all = text.trim();
  if (/\s/.test(all)) return undefined;
  return carried.test(all) ? all : encodedDesignInLink(all);
}
