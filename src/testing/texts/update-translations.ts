import type { Translations } from '../../design/model/message.ts';
import type { TextInCode } from './product-texts.ts';

/**
 * The content of the translation file, and of the review file with translations whose English text
 * has changed.
 */
export interface TranslationFiles {
  readonly texts: Translations;
  readonly review: Translations;
}

interface Code {
  readonly texts: readonly TextInCode[];
  /** The names of the texts that need a translation. */
  readonly needed: ReadonlySet<string>;
}

/**
 * Adds the names of new texts, and removes those that the code no longer has. A changed text keeps
 * its translation, for review. If its placeholders have changed too, the translation is only in the
 * file for review, and the product shows English.
 *
 * @param before texts of the code for which the translations were written
 */
export function updateTranslations(
  { texts, review }: TranslationFiles,
  { texts: now, needed }: Code,
  before: readonly TextInCode[],
): TranslationFiles {
  const used = new Map(now.map((text) => [text.name, text]));
  const removed = Object.keys(texts).filter((name) => !used.has(name) && texts[name] !== '');
  const places = new Map(before.map((text) => [text.name, sourceLocationOf(text)]));

  const updated: Record<string, string> = {};
  const toReview: Record<string, string> = {};
  for (const name of [...new Set([...Object.keys(texts), ...needed])].toSorted()) {
    const text = used.get(name);
    if (text === undefined) continue;
    updated[name] = texts[name] ?? '';
    const earlier =
      name in texts ? review[name] : texts[findReplacedKey(text, removed, places) ?? ''];
    if (earlier === undefined) continue;
    if (!(name in texts) && hasPlaceholdersOf(text.text, earlier)) updated[name] = earlier;
    if (updated[name] === '' || updated[name] === earlier) toReview[name] = earlier;
  }
  return { texts: updated, review: toReview };
}

/** The removed text that a new one replaces: the one at its place in the code, or a similar one. */
function findReplacedKey(
  text: TextInCode,
  removed: readonly string[],
  places: ReadonlyMap<string, string | undefined>,
): string | undefined {
  const place = sourceLocationOf(text);
  const rated = removed.map((name) => {
    const isThere = place !== undefined && places.get(name) === place;
    return { name, score: trigramSimilarity(name, text.name) + (isThere ? 0.5 : 0) };
  });
  const [best] = rated.toSorted((a, b) => b.score - a.score);
  return best !== undefined && best.score >= 0.5 ? best.name : undefined;
}

/**
 * The file and property path of a text, without the line. Undefined if it has no path, as for a
 * function argument.
 */
function sourceLocationOf({ file, key }: TextInCode): string | undefined {
  return key === '' ? undefined : `${file.replace(/:\d+$/, '')} ${key}`;
}

/** The similarity of two texts from 0 to 1, as the Dice coefficient of their trigrams. */
function trigramSimilarity(one: string, other: string): number {
  const [first, second] = [one, other].map(
    (text) => new Set(Array.from(text, (_, at) => text.slice(at, at + 3).toLowerCase())),
  ) as [Set<string>, Set<string>];
  const shared = [...first].filter((group) => second.has(group)).length;
  return (2 * shared) / (first.size + second.size);
}

/**
 * Whether a translation uses all required placeholders of the English text, and no unknown ones.
 */
export function hasPlaceholdersOf(text: string, translation: string): boolean {
  const placeholdersIn = (pattern: RegExp, from: string): Set<string | undefined> =>
    new Set(Array.from(from.matchAll(pattern), ([, place]) => place));
  // A placeholder that only chooses a plural form is not needed in every language.
  const [needed, known] = [placeholdersIn(/\{(\w+)\}/g, text), placeholdersIn(/\{(\w+)/g, text)];
  const used = placeholdersIn(/\{(\w+)/g, translation);
  return [...needed].every((place) => used.has(place)) && [...used].every((p) => known.has(p));
}

/** Lists the texts that must be translated, reviewed or removed before a release, one per line. */
export function pendingTranslationTasks(
  { texts, review }: TranslationFiles,
  { texts: now, needed }: Code,
): readonly string[] {
  const used = new Set(now.map(({ name }) => name));
  return [
    ...[...needed].flatMap((name) => {
      const translation = texts[name] ?? '';
      if (translation === '') return [`translate: ${name}`];
      return translation === review[name] ? [`review: ${name} → ${translation}`] : [];
    }),
    ...Object.keys(texts).flatMap((name) => (used.has(name) ? [] : [`remove: ${name}`])),
  ];
}
