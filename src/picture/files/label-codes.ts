/**
 * Mermaid measures and draws some labels with its own codes (`#35;`, `#quot;`) instead of the
 * characters that they mean. Before Mermaid draws a text, each code is replaced by a letter of about
 * the same width and invisible characters, which no name can contain (see `plainText`). In the
 * finished picture they become the character again.
 */

const named: Readonly<Record<string, string>> = {
  quot: '"',
  amp: '&',
  lt: '<',
  gt: '>',
  apos: "'",
  nbsp: ' ',
};

/** Four invisible characters, used as the base-4 digits of a character code. */
const digits = '\u2061\u2062\u2063\u2064';
const hidden = /[iaO]([\u2061-\u2064]{4})/g;
const narrow = /[ "'|;:!.,()[\]`]/;
const broad = /[#%&<>~^+=@]/;

/**
 * Replaces entity codes such as `#quot;` in quoted labels with placeholders of similar width.
 * `unmaskEntityCodes` turns them into the characters.
 */
export function maskEntityCodes(text: string): string {
  return text.replace(/"[^"\n]*"/g, (label) =>
    label.replace(/#(?:(\d{1,7})|(\w+));/g, (all, decimal: string | undefined, name: string) => {
      const character =
        decimal === undefined ? named[name] : String.fromCodePoint(Math.min(+decimal, 0x10_ff_ff));
      return character === undefined ? all : placeholderFor(character);
    }),
  );
}

function placeholderFor(character: string): string {
  const code = character.codePointAt(0) ?? 0;
  // Drop a zero-width space, which only separated two characters in the source.
  if (code === 0x20_0b) return '';
  if (code > 0xff) return character;
  const width = narrow.test(character) ? 'i' : broad.test(character) ? 'O' : 'a';
  const places = [6, 4, 2, 0].map((shift) => digits[(code >> shift) & 3]);
  return width + places.join('');
}

/** Turns the placeholders of `maskEntityCodes` into the characters that they encode. */
export function unmaskEntityCodes(text: string): string {
  return text.replace(hidden, (_, places: string) =>
    String.fromCodePoint([...places].reduce((code, each) => 4 * code + digits.indexOf(each), 0)),
  );
}
