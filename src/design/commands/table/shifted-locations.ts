import type { Table } from './column-fields.ts';
import { locationInCell, placeFields } from './words.ts';

/**
 * The locations that a longer row has in a later column. A split cell such as `master,etcd`, or a
 * missing one, has then shifted a row, and hosts that share a location would seem to be apart. Plain
 * numbers do not count, because a zone and a rack can both be `1`.
 */
export function shiftedLocations({ rows, fields }: Pick<Table, 'rows' | 'fields'>): string[] {
  const widths = rows.map((row) => row.findLastIndex((cell) => cell !== ''));
  const shifted = placeFields.flatMap((field) => {
    const column = fields.indexOf(field);
    const leastWidths = new Map<string, number>();
    for (const [at, row] of rows.entries()) {
      const name = locationInCell(field, row[column]);
      if (/\D/.test(name))
        leastWidths.set(name, Math.min(widths[at]!, leastWidths.get(name) ?? Infinity));
    }
    return rows.flatMap((row, at) =>
      row
        .slice(column + 1)
        .filter(
          (cell) => cell !== row[column] && widths[at]! > (leastWidths.get(cell) ?? Infinity),
        ),
    );
  });
  return [...new Set(shifted)];
}
