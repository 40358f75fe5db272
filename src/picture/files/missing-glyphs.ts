import { localizedTexts, message, type Message } from '../../design/model/message.ts';

const texts = localizedTexts({
  missing:
    'The picture cannot show {characters}, because no usable font contains {count|this character|these characters}. Install a font that includes {count|it|them} (on Debian and Ubuntu: fonts-noto-cjk for Chinese, Japanese and Korean), or export as SVG, which uses the reader’s fonts. On the command line, colour emoji work only in SVG.',
});

/** Each text of an SVG: the element's name, its attributes and its content. */
export const svgText = /<(text|tspan)\b([^>]*)>([^<]+)</g;

/** Characters that have no ink of their own in any font. */
const inkless = /[\p{M}\p{Cf}\p{Z}\p{Default_Ignorable_Code_Point}\u2800]/u;

/** The distinct visible characters beyond ASCII in the texts of an SVG. */
export function charactersToCheck(svg: string): string[] {
  const found = [...svg.matchAll(svgText)].flatMap(
    ([, , , text = '']) => text.match(/\P{ASCII}/gu) ?? [],
  );
  return [...new Set(found)].filter((character) => !inkless.test(character));
}

/**
 * Whether the pixels of a character are no glyph: nothing at all, or the box that the renderer draws
 * for every character that it lacks.
 */
export function isMissingGlyph(pixels: ArrayLike<number>, box: ArrayLike<number>): boolean {
  const values = Array.from(pixels);
  return values.every((value) => value === 0) || values.every((value, at) => value === box[at]);
}

/** The note that names the first of the characters that a picture lacks. Empty if there are none. */
export function missingGlyphNotes(missing: readonly string[]): Message[] {
  if (missing.length === 0) return [];
  const characters = missing.slice(0, 8).map((character) => `“${character}”`);
  return [message(texts.missing, { characters, count: missing.length })];
}
