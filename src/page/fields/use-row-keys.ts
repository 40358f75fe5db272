import { useState } from 'react';

interface KeyedRows {
  readonly contents: readonly string[];
  readonly keys: readonly number[];
  readonly unused: number;
}

/**
 * React keys for rows without ids. With positions as keys, deleting a row in another tab would move
 * a draft into the next row. With contents as keys, a commit would take the focus from its field.
 */
export function useRowKeys(rows: readonly unknown[]): readonly number[] {
  const contents = rows.map((row) => JSON.stringify(row));
  const [known, setKnown] = useState<KeyedRows>({ contents: [], keys: [], unused: 0 });
  if (known.contents.join('\n') === contents.join('\n')) return known.keys;
  const next = keyedAfterChange(known, contents);
  setKnown(next);
  return next.keys;
}

/** A row keeps its key if its content is the same, or if the row was edited in its position. */
function keyedAfterChange(before: KeyedRows, contents: readonly string[]): KeyedRows {
  const isSameLength = before.contents.length === contents.length;
  const free = new Set(before.keys.keys());
  const take = (old: number | undefined): number | undefined =>
    old !== undefined && free.delete(old) ? before.keys[old] : undefined;
  let { unused } = before;
  const keys = contents
    .map((content, at) => (isSameLength && before.contents[at] === content ? take(at) : undefined))
    .map((key, at) => key ?? take([...free].find((old) => before.contents[old] === contents[at])))
    .map((key, at) => key ?? (isSameLength ? take(at) : undefined) ?? unused++);
  return { contents, keys, unused };
}
