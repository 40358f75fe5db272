import type { HostRow } from './rows.ts';

export type Column = 'name' | 'runs' | 'zone' | 'address' | 'interface';

/** Roughly, in CSS pixels. */
const letter = 7.5;
/** A longer value scrolls in its cell. */
const mostLetters = 40;

/**
 * The columns, each with the width that its longest value needs. They share the table in that
 * ratio. Fields have no width of their own, and rows out of view are not drawn, so the browser
 * cannot measure this.
 */
export function columnWidths(rows: readonly HostRow[]): ReadonlyMap<Column, number> {
  const longest = (column: 'name' | 'address' | 'interface'): number =>
    rows.reduce((most, { cells }) => Math.max(most, cells[column]?.value.length ?? 0), 0);
  const width = (column: 'name' | 'address' | 'interface', least: number, beside: number): number =>
    Math.max(least, Math.min(longest(column), mostLetters) * letter + beside);
  const widths = new Map<Column, number>([
    ['name', width('name', 166, 64)],
    ['runs', 112],
    ['zone', 92],
    ['address', width('address', 150, 20)],
  ]);
  const hasInterfaces = rows.some(({ cells }) => cells.interface !== undefined);
  return hasInterfaces ? widths.set('interface', width('interface', 100, 20)) : widths;
}
