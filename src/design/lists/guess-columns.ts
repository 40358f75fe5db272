import {
  cellFits,
  endsWithDigit,
  hasRoleWord,
  isComponentRole,
  mostCellsFitField,
  type ColumnFields,
  type Rows,
  type Table,
} from './column-fields.ts';
import { locationKindOfLabel } from './headings.ts';
import { fieldOfHeader, locationInCell, placeFields, type TableField } from './words.ts';

/** Matches a typical Linux interface name, such as `eth0` or `ens192`, or an empty cell. */
export const usualInterface = /^(?:(?:eth|en[ops]|em|bond|vlan)\d[a-z\d.]*)?$/;

/**
 * Whether a column has aliases of the host names, such as `cp1` in `10.0.0.1 cp1.example.com cp1`.
 */
function isAliasColumn(rows: Rows, column: number, fields: ColumnFields): boolean {
  const name = fields.indexOf('name');
  const isHostsFile = fields[0] === 'address' && !fields.includes('role');
  const filled = rows.filter((row) => row[column]);
  // Whether the column's values are unique. Several hosts can share a location, but not an alias.
  const areOwn = new Set(filled.map((row) => row[column])).size === filled.length;
  const aliases = filled.filter((row) => {
    const cell = row[column] ?? '';
    return (
      cell.split('.')[0] === row[name]?.split('.')[0] ||
      (isHostsFile && areOwn && isHostAlias(cell))
    );
  });
  return name >= 0 && aliases.length * 2 > filled.length;
}

/** Whether `cell` names a host (`a.example.com`, `master1`, `m1`) and not a location (`dc1`). */
function isHostAlias(cell: string): boolean {
  return isComponentRole(cell.replace(/(?<!\d)\d+$/, '')) || /\.[a-z]|^[mnw]-?\d+$/i.test(cell);
}

/** Whether a column has a single entry below the first row, phrases, or sizes such as `8 GB`. */
function hasRemarksOrSizes(rows: Rows, column: number): boolean {
  const cells = rows.flatMap((row) => row[column] || []);
  return (
    (cells.length === 1 && !rows[0]?.[column]) ||
    cells.some((cell) => /^\d+ ?(?:[GT]i?B?\b|v?cpu|c\d)| \S+ \S+ /i.test(cell))
  );
}

/**
 * Guesses the fields: addresses, roles and locations such as `rack-1` by their form, other columns by
 * the usual order.
 */
export function guessColumnFields(rows: Rows): Pick<Table, 'fields' | 'guessedPlaces'> {
  const width = rows[0]?.length ?? 0;
  const fields: (TableField | null)[] = Array.from({ length: width }, () => null);
  const assignFirstFit = (field: TableField): void => {
    const at = fields.findIndex(
      (taken, column) =>
        taken === null &&
        mostCellsFitField(rows, column, field) &&
        !isAliasColumn(rows, column, fields) &&
        ((field !== 'zone' && field !== 'rack') || !hasRemarksOrSizes(rows, column)) &&
        (field !== 'role' || !rows.some((row) => endsWithDigit(row[column] ?? ''))),
    );
    if (at >= 0) fields[at] = field;
  };
  assignFirstFit('address');
  // In `cp1 10.0.0.1 rack A`, a word that the rows repeat is the header of the next column.
  const labels = new Set<number>();
  for (let at = 0; at < width && fields.includes('address'); at += 1) {
    const [word = '', other] = new Set(rows.flatMap((row) => row[at]?.toLowerCase() || []));
    const field = placeFields.find((each) => each === fieldOfHeader(word));
    if (!field || other || fields[at + 1] !== null || fields.includes(field)) continue;
    fields.fill(field, at, at + 2);
    labels.add(at);
  }
  assignFirstFit('role');
  const device = fields.findIndex(
    (taken, column) =>
      taken === null &&
      mostCellsFitField(rows, column, 'interface') &&
      rows.every((row) => usualInterface.test(row[column] ?? '')),
  );
  if (device >= 0) fields[device] = 'interface';
  // Prefers a column with unique values for the names, because zones can repeat.
  const named = fields.findIndex((taken, column) => {
    const cells = new Set(rows.map((row) => row[column] ?? ''));
    return taken === null && cells.size === rows.length && [...cells].every(cellFits.name);
  });
  if (named >= 0) fields[named] = 'name';
  else assignFirstFit('name');
  // Cells such as `etcd witness` are no exact roles, but must not become locations.
  const phrases = fields.findIndex(
    (taken, column) =>
      taken === null &&
      !hasRemarksOrSizes(rows, column) &&
      rows.filter((row) => hasRoleWord(row[column])).length * 2 > rows.length,
  );
  if (phrases >= 0 && !fields.includes('role')) fields[phrases] = 'role';
  for (const [at, taken] of fields.entries()) {
    const cells = taken ? [] : rows.flatMap((row) => locationInCell('zone', row[at]) || []);
    const [kind, other] = new Set(cells.map(locationKindOfLabel));
    if (kind && !other && cells.every(locationKindOfLabel) && !fields.includes(kind))
      fields[at] = kind;
  }
  const open = (['zone', 'rack'] as const).filter((field) => !fields.includes(field));
  for (const field of open) assignFirstFit(field);
  const guessedPlaces = open.filter((field) => fields.includes(field));
  return {
    fields: fields.map((field, at) => (labels.has(at) ? null : field)),
    ...(guessedPlaces[0] && { guessedPlaces }),
  };
}
