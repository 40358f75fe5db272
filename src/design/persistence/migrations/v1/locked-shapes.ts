import { isRecord, type Fields } from '../../../model/utils/is-record.ts';

/** Removes `locked` from the positions in `layout`. It has no effect, and would count as a misspelt key. */
export function withoutLockedShapes(document: Fields): Fields {
  const { layout } = document;
  if (!isRecord(layout)) return document;
  const entries = Object.entries(layout).map(([id, placement]) => {
    if (!isRecord(placement) || !('locked' in placement)) return [id, placement];
    const { locked: _, ...position } = placement;
    return [id, position];
  });
  return { ...document, layout: Object.fromEntries(entries) };
}
