import { Lexer } from 'yaml';
import { columnAt, type Entry, type Range } from './yaml-entries.ts';

/** Replaces a range of the source by a text. */
export type Splice = readonly [from: number, to: number, text: string];

/** An entry after the edit: an old one with its position and the changes inside it, or a new one. */
export type Arranged =
  | { readonly at: number; readonly entry: Entry; readonly edits: readonly Splice[] }
  | { readonly at: undefined; readonly print: (column: number) => string };

/** The range of `text`, with `splices` applied. They must be in order. */
export function withSplices(text: string, { from, to }: Range, splices: readonly Splice[]): string {
  let at = from;
  const pieces = splices.map(([start, end, put]) => {
    const piece = `${text.slice(at, start)}${put}`;
    at = end;
    return piece;
  });
  return `${pieces.join('')}${text.slice(at, to)}`;
}

/**
 * Arranges entries that share a line, as in `[a, b]`. An entry keeps the comma and spaces before it.
 * `unowned` are the ranges between entries that are no longer neighbours. A comment there would be
 * lost, or stand beside another entry.
 */
export function arrangeInBrackets(
  text: string,
  [opening, closing]: readonly [number, number, number],
  old: readonly Entry[],
  entries: readonly Arranged[],
): { readonly splice: Splice; readonly unowned: readonly Range[] } {
  const [from, to] = [old[0]?.start ?? opening, old.at(-1)?.end ?? closing];
  const commas = old.map(({ start }, at) => ({ from: old[at - 1]?.end ?? start, to: start }));
  const follows = new Map(entries.map(({ at }, i) => [at, entries[i - 1]?.at]));
  const unowned = commas.filter((_, at) => follows.get(at) !== at - 1);
  if (entries.length === 0) {
    const empty = text.charAt(opening) + text.charAt(closing - 1);
    const margins = [
      { from: opening, to: from },
      { from: to, to: closing },
    ];
    return { splice: [opening, closing, empty], unowned: [...unowned, ...margins] };
  }
  const pieces = entries.map((each, i) => {
    const own = commas[each.at ?? 0];
    const comma = i === 0 ? '' : (own && text.slice(own.from, own.to)) || ', ';
    if (each.at === undefined) return `${comma}${each.print(0)}`;
    return `${comma}${withSplices(text, { from: each.entry.start, to: each.entry.end }, each.edits)}`;
  });
  return { splice: [from, to, pieces.join('')], unowned };
}

/** Arranges entries that each have their own `lines`, as a block or between brackets. */
export function arrangeOnLines(
  text: string,
  lines: readonly Range[],
  old: readonly Entry[],
  entries: readonly Arranged[],
  {
    isInBrackets,
    keepsAllComments,
  }: Readonly<Record<'isInBrackets' | 'keepsAllComments', boolean>>,
): Splice {
  const [from, to] = [lines[0]?.from ?? 0, lines.at(-1)?.to ?? 0];
  const column = columnAt(text, old[0]?.start ?? 0);
  const margin = ' '.repeat(column);
  const commaAfter = (entry: Entry | undefined): string =>
    (isInBrackets && entry && /^ *,/.exec(text.slice(entry.end))?.[0]) || '';
  const endsWithComma = commaAfter(old.at(-1)) !== '';
  // As in `- id: a`, where the first entry shares its line with a dash.
  const followsDash = columnAt(text, from) > 0;
  const texts = entries.map((each, i) => {
    const comma = isInBrackets && (i < entries.length - 1 || endsWithComma) ? ',' : '';
    if (each.at === undefined) return `${margin}${each.print(column)}${comma}\n`;
    const [had, { end }] = [commaAfter(each.entry), each.entry];
    const fix: Splice[] = had.trim() === comma ? [] : [[end, end + had.length, comma]];
    const copied = withSplices(text, lines[each.at]!, [...each.edits, ...fix]);
    return each.at === 0 && followsDash ? `${margin}${copied}` : copied;
  });
  const order = entries.map(({ at }) => at);
  const gaps = lines.map((own, at) => {
    const gap = text.slice(lines[at - 1]?.to ?? own.from, own.from);
    if (!keepsAllComments || order.includes(at)) return gap;
    const tokens = [...new Lexer().lex(text.slice(own.from, own.to))];
    const comments = tokens.filter((token) => token.startsWith('#'));
    return gap + comments.map((comment) => `${margin}${comment}\n`).join('');
  });
  const whole = withGaps(gaps, order, texts);
  return [from, to, followsDash ? whole.replace(/^ */, '') || '\n' : whole];
}

/**
 * Joins the `texts` of entries, whose old positions are `order`, with the headings and blank lines
 * that stood before each old entry. These stay where they are. A new entry follows the entry before
 * it, and a moved one goes directly before the next, so each is under the heading of its neighbour.
 */
function withGaps(
  gaps: readonly string[],
  order: readonly (number | undefined)[],
  texts: readonly string[],
): string {
  const startsBlank = (gap = '\n'): boolean => /^[ \t\r]*\n/.test(gap);
  const isSpaced = gaps.length > 1 && gaps.slice(1).every((gap) => startsBlank(gap));
  const staying = stayingPositions(order.flatMap((at) => at ?? []));
  // The blank line before an entry goes with it, unless the next entry has none.
  const kept = gaps.map((gap, at) =>
    staying.has(at) || gap.trim() !== '' || !startsBlank(gaps[at + 1]) ? gap : '',
  );
  let passed = 0;
  const pieces = order.map((at, i) => {
    if (at === undefined) return `${isSpaced && i > 0 ? '\n' : ''}${texts[i]}`;
    const next = staying.has(at) ? at : order.slice(i).find((each) => staying.has(each ?? -1));
    const start = passed;
    passed = (next ?? gaps.length - 1) + 1;
    return `${kept.slice(start, passed).join('')}${texts[i]}`;
  });
  return [...pieces, ...kept.slice(passed)].join('');
}

/** The old positions that do not count as moved. Of two swapped neighbours, the upper one stays. */
function stayingPositions(order: readonly number[]): ReadonlySet<number> {
  let [highest, lowest] = [-1, Infinity];
  const rising = order.filter((at) => (highest = Math.max(highest, at)) === at);
  const falling = order.toReversed().filter((at) => (lowest = Math.min(lowest, at)) === at);
  return new Set(rising.length > falling.length ? rising : falling);
}
