import { ipFamily } from '../../model/ip.ts';
import { addressesInCell } from './cell-addresses.ts';
import type { Table } from './column-fields.ts';
import { knownRolesIn } from './words.ts';

/** Gives a row of its own to each of `vips`, and to each VIP that the cells of hosts mention. */
export const withVipRows = (table: Table, vips: readonly StatedVip[]): Table =>
  withKubeVipRow(withMarkedVips(table, vips));

export type StatedVip = readonly [address: string, role: 'VIP' | 'kube-vip'];

const addressPosition = (line = ''): number =>
  line.split(/\s+/).findIndex((word) => ipFamily(word));

/** The VIP in a line such as `API VIP: 10.0.0.10 (kube-vip)`, which can stand above or below a table. */
export function vipInLine(
  line: string,
  at: number,
  lines: readonly string[],
): StatedVip | undefined {
  const [, label, gap, address = '', program] =
    /^([\p{L}\d -]{3,40})((?:[:：]|(?<= )=) {0,9}|(?<=\S vip) )([\da-f.:]{3,45}?)(?:(?<=\.\d{1,3}):6443)?(?: \((kube-vip|keepalived)\))?[\s,;]*$/iu.exec(
      line.replace(/[*`]/g, ''),
    ) ?? [];
  if (!knownRolesIn(label).includes('vip') || !ipFamily(address)) return undefined;
  // Beside `cp1 master 10.0.0.1`, the line `api vip 10.0.0.10` is a row with a name.
  const isRow = [lines[at - 1], lines[at + 1]].map(addressPosition).includes(addressPosition(line));
  if (gap === ' ' && !program && isRow) return undefined;
  return [address, knownRolesIn(program).includes('kube-vip') ? 'kube-vip' : 'VIP'];
}

/** In “master + kube-vip”, the second role says which program holds the VIP of the API. */
function withKubeVipRow(table: Table): Table {
  const { fields } = table;
  const role = fields.indexOf('role');
  const has = (row: readonly string[], word: string): boolean =>
    knownRolesIn(row[role]).some((each) => each === word);
  const holds = (row: readonly string[]) => has(row, 'kube-vip') && has(row, 'control-plane');
  const masters = table.rows.filter((row) => has(row, 'control-plane'));
  // A row for the endpoint would run it on all masters, which is healthier than the list says.
  if (masters.length === 0 || !masters.every(holds)) return table;
  const rows = withApiVipFirst(table).rows.map((row) => {
    const others = knownRolesIn(row[role]).filter((each) => each !== 'kube-vip');
    return holds(row) ? row.with(role, others.join(', ')) : row;
  });
  const at = rows.findIndex((row) => has(row, 'vip') || has(row, 'kube-vip'));
  const vip = rows[at] ?? fields.map((field) => (field === 'name' ? 'api-vip' : ''));
  return {
    ...table,
    rows: rows.toSpliced(at < 0 ? rows.length : at, 1, vip.with(role, 'kube-vip')),
  };
}

const markedVip = /(?<![\d.])(\d{1,3}(?:\.\d{1,3}){3}) ?\( ?(?:vip|虚拟 ?ip) ?\)/i;

/** A row named “VIP” is one. In “master + VIP”, the address is that of the master. */
function roleBesideVip(name = '', role = ''): string {
  const roles = knownRolesIn(role);
  if (roles.length === 0) return knownRolesIn(name).includes('vip') ? 'VIP' : role;
  const isHolder = roles.includes('vip') && roles.includes('control-plane');
  return isHolder ? roles.filter((each) => each !== 'vip').join(', ') : role;
}

/** A VIP can be a row that is only named so, or a marked address in the cell of its holder. */
function withMarkedVips(table: Table, vips: readonly StatedVip[]): Table {
  const [name = -1, role = -1, address = -1] = (['name', 'role', 'address'] as const).map((field) =>
    table.fields.indexOf(field),
  );
  if (address < 0) return table;
  const beside = new Map(vips);
  // Without roles, only the word VIP in a name marks a VIP.
  const isVip = (cell = ''): boolean => !/vip/i.test(cell) && knownRolesIn(cell).includes('vip');
  const rows = table.rows.map((given) => {
    if (role < 0) return isVip(given[name]) ? given.with(name, 'VIP') : given;
    const row = given.with(role, roleBesideVip(given[name], given[role]));
    const cell = (row[address] ?? '').normalize('NFKC');
    const vip = markedVip.exec(cell)?.[1];
    if (vip === undefined) return row;
    if (knownRolesIn(row[role]).includes('vip')) return row.with(address, vip);
    const own = addressesInCell(cell.replace(markedVip, ''));
    if (own.length === 0) return row;
    if (!beside.has(vip)) beside.set(vip, 'VIP');
    return row.with(address, own.join(', '));
  });
  for (const row of rows) beside.delete(row[address] ?? '');
  const added = [...beside].map(([vip, word]) =>
    table.fields.map((_field, at) =>
      at === address ? vip : at === role ? word : at === name ? 'VIP' : '',
    ),
  );
  return { ...table, rows: [...rows, ...added] };
}

/** Clients use the first endpoint of a design, which must not be the VIP of the ingress. */
export function withApiVipFirst(table: Table): Table {
  const [name, role] = [table.fields.indexOf('name'), table.fields.indexOf('role')];
  const vips = table.rows.filter((row) =>
    /vip|virtual|虚拟 ?ip/i.test(row[role] ?? row[name] ?? ''),
  );
  const rank = (row: readonly string[]): number =>
    Number(/ingress/i.test(row.join())) - Number(/api/i.test(row.join()));
  const sorted = vips.toSorted((one, other) => rank(one) - rank(other));
  return { ...table, rows: table.rows.map((row) => sorted[vips.indexOf(row)] ?? row) };
}
