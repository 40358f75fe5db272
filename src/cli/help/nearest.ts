/** The known word that a mistyped one most likely means. Undefined if none is close. */
export function nearestWord(typed: string, known: readonly string[]): string | undefined {
  const word = typed.toLowerCase().slice(0, 40);
  const [best] = known
    .map((each) => ({
      each,
      distance: word.length > 2 && each.startsWith(word) ? 1 : editDistance(word, each),
    }))
    .toSorted((a, b) => a.distance - b.distance);
  return best && best.distance <= (word.length > 3 ? 2 : 1) ? best.each : undefined;
}

function editDistance(one: string, other: string): number {
  let row = Array.from({ length: other.length + 1 }, (_, at) => at);
  for (const [line, letter] of Array.from(one).entries()) {
    const next = [line + 1];
    for (let at = 0; at < other.length; at += 1) {
      const replaced = (row[at] ?? 0) + Number(letter !== other[at]);
      next.push(Math.min(replaced, (row[at + 1] ?? 0) + 1, (next[at] ?? 0) + 1));
    }
    row = next;
  }
  return row.at(-1) ?? 0;
}
