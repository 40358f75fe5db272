import type { Command } from '../../design/commands/command.ts';
import type { ColumnFields, Table } from '../../design/commands/table/column-fields.ts';
import { cellsOfRow } from '../../design/commands/table/merged-cells.ts';
import type { PlannedRow } from '../../design/commands/table/plan-table.ts';
import { isSameIgnoringCase } from '../../design/commands/table/row-plan.ts';
import { limits, type Topology } from '../../design/model/topology.ts';
import { hostRoleOfName, roleOfName } from '../configs/text/role-of-name.ts';
import { isOutsideRole, lacksRoleIn, unusedColumns } from '../configs/tools/table-columns.ts';

/** Gives a list without roles a last column with the roles that its names suggest. A bastion is a plain host. */
export function withRoleColumn(table: Table, design: Topology): Table {
  const { rows, heads, fields } = table;
  const column = fields.indexOf('role');
  if (column >= 0) {
    const plain = rows.map((row) =>
      isOutsideRole(row[column] ?? '') ? row.with(column, 'host') : row,
    );
    return { ...table, rows: plain };
  }
  const names = rows.map((row) => row[fields.indexOf('name')] ?? '');
  // An empty cell would count as merged with the one above.
  const roles = names.map((name) =>
    roleOfName(name) === 'vip' ? 'vip' : (hostRoleOfName(name) ?? 'host'),
  );
  // `node-1` is only a worker beside hosts that are masters.
  const hasMasters = [...roles, ...design.components.map(({ kind }) => kind)].includes(
    'control-plane',
  );
  // A list that only brings addresses must not change what the user has drawn.
  const contradicts = names.some((name, at) => {
    const drawn = drawnAs(design, name);
    return drawn.length > 0 && !drawn.includes(roles[at] ?? '');
  });
  if (!hasMasters || contradicts || roles.every((role) => role === 'host')) return table;
  return {
    ...table,
    rows: rows.map((row, at) => [...row, roles[at]?.replace('control-plane', 'master') ?? '']),
    heads: heads && [...heads, ''],
    fields: [...fields, 'role'],
  };
}

function drawnAs({ hosts, components, endpoints }: Topology, name: string): string[] {
  const isMeant = (each: { name: string }): boolean => isSameIgnoringCase(each.name, name);
  const id = hosts.find(isMeant)?.id;
  return [
    ...components.flatMap(({ host, kind }) => (host === id ? [kind, 'host'] : [])),
    ...endpoints.filter(isMeant).map(({ kind }) => kind),
  ];
}

/** The hosts with an empty role cell, except those that keep the role that they have in the design. */
export function hostsWithEmptyRole(
  design: Topology,
  { rows }: Table,
  fields: ColumnFields,
  planned: readonly PlannedRow[],
): Record<'empty-role' | 'guessed-role', string[]> {
  const all = rows.map((row, at) => ({ ...cellsOfRow(row, fields), ...planned[at]?.above }));
  const lacksRole = lacksRoleIn(all);
  const empty: string[] = [];
  const guessed: string[] = [];
  for (const [at, { change, commands, above }] of planned.entries()) {
    const cells = all[at];
    if (!cells?.name || change === 'wrong') continue;
    const isNew = commands.some(({ type }) => type === 'add-host');
    if (above?.role !== undefined) guessed.push(cells.name);
    else if (lacksRole(cells) && (isNew || drawnAs(design, cells.name).length === 0))
      empty.push(cells.name);
  }
  return { 'empty-role': empty, 'guessed-role': guessed };
}

/**
 * Makes a design incomplete if a list has an unused row, a host without a role, or no zones and an
 * unused column that matters, as its file would. A column that the user has turned off does not count.
 * @param chosen the meanings of the columns in the dialog
 */
export function markUnusedParts(
  design: Topology,
  table: Table,
  chosen: ColumnFields,
  planned: readonly PlannedRow[] = [],
): Command[] {
  const place = 'clipboard';
  const short = (head: string): string => head.slice(0, limits.name);
  const fields = chosen.map((field, at) => field ?? table.fields[at] ?? null);
  const unused = chosen.includes('zone') ? [] : unusedColumns({ ...table, fields });
  const names = table.rows.map((row, at) => row[chosen.indexOf('name')] || `#${at + 1}`);
  const taken = new Set(names.filter((_name, at) => planned[at]?.change !== 'wrong'));
  const rows = [...(table.unread ?? []), ...names];
  const lost = rows.filter(
    (name) => !taken.has(name) && !design.hosts.some((host) => host.name === name),
  );
  const bare = hostsWithEmptyRole(design, table, chosen, planned)['empty-role'];
  const added = [
    ...unused.flatMap(({ head, kind, matters }) =>
      matters ? { kind, place, about: short(head) } : [],
    ),
    ...lost.slice(0, 100).map((name) => ({ kind: 'row', place, about: short(name) })),
    ...bare.slice(0, 100).map((name) => ({ kind: 'empty-role', place, about: short(name) })),
  ];
  // Pasting the list again, with a meaning for the column or a corrected row, settles it.
  const heads = new Set([...unusedColumns(table).map(({ head }) => head), ...rows].map(short));
  const before = design.checks.leftOut ?? [];
  const kept = before.filter((each) => each.place !== place || !heads.has(each.about ?? ''));
  if (added.length === 0 && kept.length === before.length) return [];
  return [{ type: 'update-settings', part: 'checks', patch: { leftOut: [...kept, ...added] } }];
}
