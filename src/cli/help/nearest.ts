import { distance } from 'fastest-levenshtein';

/** The known word that a mistyped one most likely means. Undefined if none is close. */
export function nearestWord(typed: string, known: readonly string[]): string | undefined {
  const word = typed.toLowerCase().slice(0, 40);
  const [best] = known
    .map((each) => ({
      each,
      distance: word.length > 2 && each.startsWith(word) ? 1 : distance(word, each),
    }))
    .toSorted((a, b) => a.distance - b.distance);
  return best && best.distance <= (word.length > 3 ? 2 : 1) ? best.each : undefined;
}
