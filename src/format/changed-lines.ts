/** The lines that differ between two versions of a text. */
export interface LineChange {
  /** Numbers, from 1, of the new or changed lines in the new text. */
  readonly changed: readonly number[];
  readonly removed: number;
}

/** Maximum number of table cells for the comparison: about 8 MB and 20 ms. */
const mostCells = 4_000_000;

/**
 * Compares two texts by their longest common subsequence of lines. If too many lines differ, only
 * lines of `after` that do not occur in `before` count as changed.
 */
export function changedLines(before: string, after: string): LineChange {
  const old = linesOf(before);
  const now = linesOf(after);
  let head = 0;
  while (head < old.length && head < now.length && old[head] === now[head]) head += 1;
  let tail = 0;
  const most = Math.min(old.length, now.length) - head;
  while (tail < most && old[old.length - 1 - tail] === now[now.length - 1 - tail]) tail += 1;
  const oldMiddle = old.slice(head, old.length - tail);
  const nowMiddle = now.slice(head, now.length - tail);
  const kept =
    (oldMiddle.length + 1) * (nowMiddle.length + 1) <= mostCells
      ? commonInOrder(oldMiddle, nowMiddle)
      : commonInAnyOrder(oldMiddle, nowMiddle);
  const changed = nowMiddle.flatMap((_line, at) => (kept.has(at) ? [] : [head + at + 1]));
  return { changed, removed: oldMiddle.length - kept.size };
}

/** Splits a text into lines. The final newline does not start another line. */
export function linesOf(text: string): string[] {
  const lines = text.split(/\r\n?|\n/);
  if (lines.at(-1) === '') lines.pop();
  return lines;
}

/**
 * Returns the indices of the lines in `now` that belong to a longest common subsequence with `old`.
 */
function commonInOrder(old: readonly string[], now: readonly string[]): ReadonlySet<number> {
  const width = now.length + 1;
  // Cell [i, j] is the length of the longest common subsequence of `old.slice(i)` and
  // `now.slice(j)`.
  const lengths = new Uint16Array((old.length + 1) * width);
  const lengthAt = (i: number, j: number): number => lengths[i * width + j] ?? 0;
  for (let i = old.length - 1; i >= 0; i -= 1) {
    for (let j = now.length - 1; j >= 0; j -= 1) {
      lengths[i * width + j] =
        old[i] === now[j]
          ? lengthAt(i + 1, j + 1) + 1
          : Math.max(lengthAt(i + 1, j), lengthAt(i, j + 1));
    }
  }
  const kept = new Set<number>();
  for (let i = 0, j = 0; i < old.length && j < now.length;) {
    if (old[i] === now[j]) {
      kept.add(j);
      i += 1;
      j += 1;
    } else if (lengthAt(i + 1, j) >= lengthAt(i, j + 1)) i += 1;
    else j += 1;
  }
  return kept;
}

/**
 * Returns the indices of the lines in `now` that also occur in `old`, in any order. Each line of
 * `old` is used only once.
 */
function commonInAnyOrder(old: readonly string[], now: readonly string[]): ReadonlySet<number> {
  const left = new Map<string, number>();
  for (const line of old) left.set(line, (left.get(line) ?? 0) + 1);
  const kept = new Set<number>();
  for (const [at, line] of now.entries()) {
    const count = left.get(line) ?? 0;
    if (count === 0) continue;
    left.set(line, count - 1);
    kept.add(at);
  }
  return kept;
}
