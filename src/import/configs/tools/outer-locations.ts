import type { ListRow } from '../../../design/lists/list-row.ts';
import type { Cells } from '../../../design/lists/merged-cells.ts';
import { locationInCell } from '../../../design/lists/words.ts';
import { groupBy } from '../../../design/model/utils/group-by.ts';
import { locationKey } from '../../../design/model/wording/location-name.ts';

const outerFields = ['region', 'zone', 'rack'] as const;

/** The key of the hypervisor that a row runs on or describes. Empty if it names none. */
const hypervisorKeyOf = ({ name, roles, cells }: ListRow): string =>
  locationKey(roles.includes('hypervisor') ? name : locationInCell('hypervisor', cells.hypervisor));

/**
 * Fills the empty region, zone and rack of a row from the other rows of its hypervisor, if those
 * agree. The list then has only one hypervisor of that name, and two would hide a shared failure.
 */
export function withLocationsOfHypervisors(rows: readonly ListRow[]): ListRow[] {
  const outerCells = new Map<string, Cells>();
  for (const [key, group] of groupBy(
    rows.filter(({ isUnusable }) => !isUnusable),
    hypervisorKeyOf,
  )) {
    const stated = outerFields.map((field) => {
      const names = group.flatMap(({ cells }) => locationInCell(field, cells[field]) || []);
      return { field, name: names[0], count: new Set(names.map(locationKey)).size };
    });
    if (key !== '' && stated.every(({ count }) => count < 2))
      outerCells.set(
        key,
        Object.fromEntries(stated.flatMap(({ field, name }) => (name ? [[field, name]] : []))),
      );
  }
  return rows.map((row) => {
    const missing = Object.entries(outerCells.get(hypervisorKeyOf(row)) ?? {}).filter(
      ([field]) => !locationInCell('zone', row.cells[field as keyof Cells]),
    );
    if (row.isUnusable || missing.length === 0) return row;
    const filled = Object.fromEntries(missing);
    return { ...row, cells: { ...row.cells, ...filled }, filled: { ...row.filled, ...filled } };
  });
}
