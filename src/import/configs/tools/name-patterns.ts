import { fieldOfHeader } from '../../../design/lists/words.ts';
import { locationKey } from '../../../design/model/wording/location-name.ts';

/** The runs of letters and of digits in a name, in lower case. */
type Tokens = readonly string[];

const tokensOf = (name: string): string[] =>
  name
    .normalize('NFKC')
    .toLowerCase()
    .match(/[\p{L}\p{M}]+|\p{N}+/gu) ?? [];

const isNumber = (token: string): boolean => /^\p{N}/u.test(token);

/** Whether the tokens are all numbers or all single letters. `1` beside `01` is no counter. */
function isCounter(tokens: Tokens): boolean {
  const distinct = [...new Set(tokens)];
  return distinct.every(isNumber)
    ? new Set(distinct.map((each) => each.replace(/^0+/, ''))).size === distinct.length
    : distinct.every((each) => /^[a-z]$/.test(each));
}

/** Whether no text has a digit, and none begins another, as `fra` begins `frankfurt`. */
function areUnrelatedWords(texts: readonly string[]): boolean {
  const sorted = [...new Set(texts)].toSorted();
  return sorted.every((each, at) => !/\p{N}/u.test(each) && !sorted[at + 1]?.startsWith(each));
}

/** For each position in which the names differ, their tokens. Undefined if their lengths differ. */
function differingTokens(names: readonly Tokens[]): Tokens[] | undefined {
  const [first = []] = names;
  if (names.some(({ length }) => length !== first.length)) return undefined;
  return first
    .map((_token, at) => names.map((each) => each[at]!))
    .filter((tokens) => new Set(tokens).size > 1);
}

/** Whether the tokens are words such as `lon` and `dub`. Two words for a rack can mean the same one. */
const areNamesOfPlaces = (tokens: Tokens): boolean =>
  areUnrelatedWords(tokens) && tokens.every((each) => each.length > 1 && !fieldOfHeader(each));

/**
 * Whether different names certainly mean different locations: they have one shape, as `esx-a01` and
 * `esx-b02` do, or are all unrelated words, such as `Room A` and `Office`.
 */
export function areCertainlyApart(names: readonly string[]): boolean {
  const distinct = [...new Map(names.map((name) => [locationKey(name), name])).values()];
  const differing = differingTokens(distinct.map(tokensOf));
  return (
    differing?.every((tokens) => isCounter(tokens) || areNamesOfPlaces(tokens)) === true ||
    areUnrelatedWords(distinct.map(locationKey))
  );
}

export interface NamedHost {
  readonly name: string;
  /** The locations and addresses in the host's row, which its name may repeat. */
  readonly repeatable: readonly string[];
}

/**
 * Whether the names of hosts follow one pattern: they differ in one counter, as `cp-1` and `cp-2` do,
 * or only in one plain word, as `huey` and `dewey` do.
 */
export function followOnePattern(hosts: readonly NamedHost[]): boolean {
  return [({ name }: NamedHost) => tokensOf(name), tokensOfOwnPart].some((tokensOfHost) => {
    const names = withFirstNumbered(hosts.map(tokensOfHost));
    const differing = differingTokens(names);
    if (differing === undefined || differing.length > 1) return false;
    const [tokens] = differing;
    if (tokens === undefined || isCounter(tokens)) return true;
    // In `live-cp1` and `sandbox-cp1`, the word before the counter can name a cluster.
    const at = names[0]!.findIndex((token, n) => names.some((each) => each[n] !== token));
    const isLast = hosts.every(({ name }) => tokensOf(name.split('.')[0]!).length <= at + 1);
    return isLast && areUnrelatedWords(tokens);
  });
}

/** Reads `master` beside `master02` as `master01`, unless another name has the number 1. */
function withFirstNumbered(names: readonly Tokens[]): readonly Tokens[] {
  const [first, second] = names.filter((tokens) => !(Number(tokens.at(-1)) > 1));
  const isUnnumbered = first !== undefined && second === undefined && !isNumber(first.at(-1) ?? '');
  return isUnnumbered ? names.map((each) => (each === first ? [...each, '1'] : each)) : names;
}

/** The tokens of a name without those that repeat its row, whole or as `osl` repeats `Oslo`. */
function tokensOfOwnPart({ name, repeatable }: NamedHost): Tokens {
  const spaced = (text: string): string => ` ${tokensOf(text).join(' ')} `;
  const rest = repeatable
    .toSorted((one, other) => other.length - one.length)
    .reduce((text, cell) => text.replace(spaced(cell), ' '), spaced(name));
  const words = repeatable.flatMap(tokensOf).filter((token) => !isNumber(token));
  return tokensOf(rest).filter(
    (token) =>
      !words.some((word) => word === token || (token.length > 2 && word.startsWith(token))),
  );
}
