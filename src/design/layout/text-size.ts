import { wideCharacter } from '../../format/text.ts';

/**
 * Widths of Helvetica (Adobe font metrics) from the space to the tilde, in thousandths of the
 * size. Arial and Liberation Sans have the same, so the layout fits wherever it is shown.
 */
const regular =
  '278 278 355 556 556 889 667 191 333 333 389 584 278 333 278 278 556 556 556 556 556 556 556 556 556 556 278 278 584 584 584 556 1015 667 667 722 722 667 611 778 722 278 500 667 556 833 722 778 667 778 722 667 611 722 667 944 667 667 611 278 278 278 469 556 333 556 556 500 556 556 278 556 556 222 222 500 222 833 556 556 556 556 333 500 278 556 500 722 500 500 500 334 260 334 584'
    .split(' ')
    .map(Number);
const bold =
  '278 333 474 556 556 889 722 238 333 333 389 584 278 333 278 278 556 556 556 556 556 556 556 556 556 556 333 333 584 584 584 611 975 722 722 722 722 667 611 778 722 278 556 722 611 833 722 778 667 778 722 667 611 722 667 944 667 667 611 333 278 333 584 556 333 556 611 556 611 556 333 611 611 278 278 556 278 889 611 611 611 611 389 556 333 611 556 778 556 556 500 389 280 389 584'
    .split(' ')
    .map(Number);

/** Size and weight of a line of text. */
export interface TextStyle {
  readonly size: number;
  readonly bold?: boolean;
}

const emoji = /\p{Extended_Pictographic}|\p{Regional_Indicator}/u;
const invisible = /[\p{M}\p{Cf}]/u;

function characterWidth(character: string, heavy: boolean): number {
  const code = character.codePointAt(0) ?? 0;
  if (code >= 32 && code < 127) return (heavy ? bold : regular)[code - 32] ?? 0;
  if (invisible.test(character)) return 0;
  if (wideCharacter.test(character)) return 1_000;
  if (emoji.test(character)) return 1_250;
  if (character === '·') return 278;
  if (character === '…' || character === '—') return 1_000;
  // Estimate the width of accented letters and other alphabets.
  return /\p{Lu}/u.test(character) ? 760 : 620;
}

export function widthOf(text: string, { size, bold: heavy = false }: TextStyle): number {
  let sum = 0;
  for (const character of text) sum += characterWidth(character, heavy);
  return (sum * size) / 1_000;
}

/**
 * Text that stays together: a word with the hyphen, dot, colon, slash, `、` or space after it, or a
 * Chinese character with the punctuation after it.
 */
const piece =
  /[\u2e80-\u2fff\u3040-\uffef][、。，；：？！）】》”’]*\s*|[^-._:/、。\s\u2e80-\u2fff\u3040-\uffef]+[-._:/、。\s]*|[^]/gu;

function splitAtBreaks(text: string): readonly string[] {
  return text.match(piece) ?? [];
}

/** The width of the widest piece that should not be broken. */
export function maxUnbreakableWidth(text: string, style: TextStyle): number {
  return splitAtBreaks(text).reduce((most, each) => Math.max(most, widthOf(each.trim(), style)), 0);
}

/**
 * Matches one word for line wrapping: text up to a space, such as `zrh-w20`, or one Chinese
 * character with its punctuation.
 */
const word =
  /[\u2e80-\u2fff\u3040-\uffef][、。，；：？！）】》”’]*\s*|[^\s\u2e80-\u2fff\u3040-\uffef]+\s*|[^]/gu;

/** Like `word`, but Chinese stays together up to punctuation, a space, 的, 或 or 和, and with its number. */
const phrase =
  /(?:\d{1,9} )?[（“]?(?:[^\P{sc=Han}的或和]+[的或和]?|[的或和])[、。，；：？！）】》”’]*\s*|[^\s\p{sc=Han}（“]+\s*|[^]/gu;

export const splitIntoPhrases = (text: string): readonly string[] => text.match(phrase) ?? [];

/** One character with its accents, or one emoji. */
const letter = /\p{Regional_Indicator}{2}|[^](?:\p{M}|\p{Emoji_Modifier}|\u200c|\u200d[^])*/gu;

/** Breaks text into lines, inside a word only if the word alone is wider. Nothing is left out. */
export function wrapToWidth(
  text: string,
  width: number,
  style: TextStyle,
  words: readonly string[] = text.match(word) ?? [],
): readonly string[] {
  const lines: string[] = [];
  let line = '';
  const add = (part: string): void => {
    if (line !== '' && widthOf((line + part).trimEnd(), style) > width) {
      lines.push(line.trim());
      line = '';
    }
    line += part;
  };
  const fits = (part: string): boolean => widthOf(part.trim(), style) <= width;
  const parts = words.flatMap((each) => (fits(each) ? each : splitAtBreaks(each)));
  for (const part of parts) {
    if (fits(part)) add(part);
    else for (const each of part.match(letter) ?? []) add(each);
  }
  return [...lines, line.trim()].filter((each) => each !== '');
}
