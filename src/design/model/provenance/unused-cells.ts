import { locationKey } from '../wording/location-name.ts';

/** Matches the `column` of the groups of an inventory, whose names are no cells. */
const groupsColumn = /^groups(?:-\d+)?$/;

/**
 * Returns a function that replaces the cells of an unused column by stand-ins such as `shelf-of-cp-1`,
 * after the first host with that value. They show only which hosts share a value, because a cell can
 * be a password.
 */
export function createCellMask() {
  const standIns = new Map<string, string>();
  return (column: string, cell: string, host: string): string => {
    if (groupsColumn.test(column)) return cell;
    const key = JSON.stringify([column, locationKey(cell)]);
    if (!standIns.has(key))
      standIns.set(
        key,
        `${column === '#' ? 'comment' : column.slice(0, 30)}-of-${host.slice(0, 63)}`,
      );
    return standIns.get(key)!;
  };
}
