import { componentKinds } from '../model/topology.ts';
import type { ColumnFields } from './column-fields.ts';
import { placeFields, readRoles, type TableField } from './words.ts';

/** The cells of a row by their meaning. */
export type Cells = Partial<Record<TableField, string>>;

export function cellsOfRow(row: readonly string[], fields: ColumnFields): Cells {
  return Object.fromEntries(fields.flatMap((field, at) => (field ? [[field, row[at] ?? '']] : [])));
}

/** The columns that are often merged. */
const mergeableFields = [...placeFields, 'role'] as const;

/**
 * Returns the values that empty cells take from merged cells above them. A spreadsheet copies
 * merged cells as one value followed by empty cells. A column has no merged cells if it begins with
 * an empty one or repeats a value in consecutive rows.
 * @param merged the columns whose empty cells count as merged
 */
export function mergedCellValues(
  rows: readonly (readonly string[])[],
  fields: ColumnFields,
  merged: readonly TableField[],
): readonly Cells[] {
  const taken: Cells[] = rows.map(() => ({}));
  /**
   * Rows whose location differs from that of the row above, according to the columns read so far.
   */
  const elsewhere = new Set<number>();
  for (const field of mergeableFields) {
    const column = fields.indexOf(field);
    const cells = rows.map((row) => row[column] ?? '');
    const repeats = cells.some((cell, at) => cell !== '' && cell === cells[at - 1]);
    const isMerged = merged.includes(field) && cells[0] !== '' && !repeats;
    let above = '';
    for (const [at, cell] of cells.entries()) {
      if (field !== 'role' && cell !== '' && cell !== above) elsewhere.add(at);
      // A new zone resets `above`, so a rack name is not copied from the previous zone.
      if (cell !== '' || (field !== 'role' && elsewhere.has(at))) above = cell;
      else if (isMerged && above !== '' && (field !== 'role' || isHostRoleCell(above))) {
        taken[at] = { ...taken[at], [field]: above };
      }
    }
  }
  return taken;
}

/** Replaces each 同上, “as above”, with the cell above. */
export function expandDittoMarks(rows: readonly (readonly string[])[]): (readonly string[])[] {
  let above: readonly string[] = [];
  return rows.map(
    (row) => (above = row.map((cell, at) => (cell === '同上' ? (above[at] ?? '') : cell))),
  );
}

/** Whether a role cell describes hosts or components, not a failure domain or an API endpoint. */
export function isHostRoleCell(role: string): boolean {
  const reading = readRoles(role);
  return (
    reading.ok &&
    reading.roles.every((each) => each === 'host' || componentKinds.some((kind) => kind === each))
  );
}
