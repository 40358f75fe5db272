import { locationKey } from '../../model/wording/location-name.ts';
import type { Table } from './column-fields.ts';
import { locationInCell, placeFields } from './words.ts';

const hasLetter = (cell: string): boolean => /\p{L}/u.test(cell);

/**
 * The locations that a longer row has in a later column. A split cell such as `master,etcd`, or a
 * missing one, has then shifted a row, and hosts that share a location would seem to be apart.
 */
export function shiftedLocations({ rows, fields }: Pick<Table, 'rows' | 'fields'>): string[] {
  const widths = rows.map((row) => row.findLastIndex((cell) => cell !== ''));
  const shifted = placeFields.flatMap((field) => {
    const column = fields.indexOf(field);
    const keys = rows.map((row) => locationKey(locationInCell(field, row[column])));
    const leastWidths = new Map<string, number>();
    for (const [at, key] of keys.entries())
      if (key !== '') leastWidths.set(key, Math.min(widths[at]!, leastWidths.get(key) ?? Infinity));
    if (leastWidths.size === 0) return [];
    return rows.flatMap((row, at) =>
      row.slice(column + 1).filter((cell) => {
        const key = locationKey(cell);
        // A zone and a rack can both be `1`, so a number counts only if a word has taken its place.
        const isOther = key !== keys[at] && (hasLetter(cell) || hasLetter(keys[at]!));
        return isOther && widths[at]! > (leastWidths.get(key) ?? Infinity);
      }),
    );
  });
  return [...new Set(shifted)];
}
