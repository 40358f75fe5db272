import { memoizeByText } from '../../../design/model/utils/memoize.ts';

/** A range of characters: start inclusive, end exclusive. */
export type TextRange = readonly [start: number, end: number];

export interface FuzzyMatch {
  /** Above 0. 100 means that the whole text matches. */
  readonly score: number;
  /** The matching parts of the text, in order. */
  readonly ranges: readonly TextRange[];
}

interface Folded {
  readonly text: string;
  /** For each character of `text`: start and end of the original character. */
  readonly from: readonly number[];
  readonly to: readonly number[];
}

/**
 * Normalises case and width (ｈａ → ha) and keeps the original positions. Cached, because every
 * keystroke searches the same texts again.
 */
const foldCaseAndWidth = memoizeByText((text): Folded => {
  let folded = '';
  const from: number[] = [];
  const to: number[] = [];
  let at = 0;
  for (const character of text) {
    const plain = character.normalize('NFKC').toLowerCase();
    for (let unit = 0; unit < plain.length; unit += 1) {
      from.push(at);
      to.push(at + character.length);
    }
    folded += plain;
    at += character.length;
  }
  return { text: folded, from, to };
});

const letter = /[\p{L}\p{N}]/u;
const ideograph = /\p{Script=Han}/u;

/** Whether a word begins at a position: after a non-letter, and at every Chinese character. */
function beginsWord(text: string, at: number): boolean {
  const before = text[at - 1];
  if (before === undefined || !letter.test(before)) return true;
  return ideograph.test(text[at] ?? '') || /\d/.test(text[at] ?? '') !== /\d/.test(before);
}

/**
 * Scores how well a text matches a query. Undefined if it does not. The words of the query can be
 * in any order, and each must match: a word start counts more than the middle of a word. Initials
 * also match, so `zts` finds “Zoom to selection”.
 */
export function fuzzyMatch(query: string, text: string): FuzzyMatch | undefined {
  const phrase = foldCaseAndWidth(query).text.trim();
  if (phrase === '') return undefined;
  const folded = foldCaseAndWidth(text);
  const whole = matchSubstring(phrase, folded.text);
  if (whole !== undefined) {
    return { score: whole.score, ranges: originalTextRanges(folded, new Set(whole.units)) };
  }
  const words = phrase.split(/\s+/);
  let score = 0;
  const units = new Set<number>();
  for (const word of words) {
    const found = matchSubstring(word, folded.text) ?? matchAbbreviation(word, folded.text);
    if (found === undefined) return undefined;
    score += found.score;
    for (const unit of found.units) units.add(unit);
  }
  return { score: score / words.length, ranges: originalTextRanges(folded, units) };
}

interface WordMatch {
  readonly score: number;
  readonly units: readonly number[];
}

function matchSubstring(word: string, text: string): WordMatch | undefined {
  let at = text.indexOf(word);
  if (at < 0) return undefined;
  const first = at;
  while (at >= 0 && !beginsWord(text, at)) at = text.indexOf(word, at + 1);
  const start = at < 0 ? first : at;
  const units = Array.from({ length: word.length }, (_, n) => start + n);
  if (word.length === text.length) return { score: 100, units };
  // Of equally good matches, prefer the shorter text.
  const share = word.length / text.length;
  if (start === 0) return { score: 85 + 10 * share, units };
  return { score: (at < 0 ? 50 : 70) + 10 * share, units };
}

function matchAbbreviation(word: string, text: string): WordMatch | undefined {
  if (word.length < 2) return undefined;
  let best: WordMatch | undefined;
  for (let start = text.indexOf(word[0] ?? ''); start >= 0;) {
    if (beginsWord(text, start)) {
      const found = matchAbbreviationAt(word, text, start);
      if (found !== undefined && found.score > (best?.score ?? 0)) best = found;
    }
    start = text.indexOf(word[0] ?? '', start + 1);
  }
  return best;
}

/**
 * Matches `word` as an abbreviation from `start`. Each letter must follow the previous one directly
 * or begin a word, because looser matches are accidental.
 */
function matchAbbreviationAt(word: string, text: string, start: number): WordMatch | undefined {
  const units = [start];
  let jumps = 0;
  for (const wanted of Array.from({ length: word.length - 1 }, (_, n) => word[n + 1])) {
    const last = units.at(-1) ?? start;
    let next = last + 1;
    if (text[next] !== wanted) {
      next = text.indexOf(wanted ?? '', next);
      while (next >= 0 && !beginsWord(text, next)) next = text.indexOf(wanted ?? '', next + 1);
      if (next < 0) return undefined;
      jumps += 1;
    }
    units.push(next);
  }
  return { score: 20 + 20 / (1 + jumps), units };
}

function originalTextRanges({ from, to }: Folded, units: ReadonlySet<number>): TextRange[] {
  const ranges: [number, number][] = [];
  for (const unit of [...units].sort((a, b) => a - b)) {
    const [start, end] = [from[unit] ?? 0, to[unit] ?? 0];
    const last = ranges.at(-1);
    if (last !== undefined && start <= last[1]) last[1] = Math.max(last[1], end);
    else ranges.push([start, end]);
  }
  return ranges;
}
