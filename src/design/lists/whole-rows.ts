import { freeName } from '../model/ids.ts';
import { parseCidr } from '../model/network/ip.ts';
import { componentPrefixes } from '../model/wording/kind-names.ts';
import { componentKinds } from '../model/topology.ts';
import { hasMasterRole, endsWithDigit, isProgramsColumn, type Table } from './column-fields.ts';
import { programsIn, rolesOfPrograms, softwareInCell } from './programs.ts';
import { withApiVipFirst, withVipRows, type StatedVip } from './vip-rows.ts';
import { knownRolesIn, storageDevice } from './words.ts';

/**
 * Normalises a table to one row per host or VIP, with the information of other cells moved into its
 * name, role and address. The preview and later steps then need only these columns.
 * @param vips the VIPs that the text states outside the table
 */
export function withNormalizedRows(given: Table, vips: readonly StatedVip[] = []): Table {
  const table = splitMultiHostRows(mergeTickedRoleColumns(withCidrRowsAsSettings(given)));
  const stated = withProgramRoles(withNamesFromRoles(table));
  const withRoles = withStorageAsWorkers(withServersAsMasters(stated));
  const role = stated.fields.indexOf('role');
  const replaced = withRoles.rows
    .map((row, at) => [row[role]!, stated.rows[at]![role]!] as const)
    .filter(([guess, written]) => guess !== written);
  return {
    ...table,
    writtenRows: [given.heads ?? [], ...given.rows],
    ...(replaced[0] && { writtenRoles: new Map(replaced) }),
    ...withApiVipFirst(withRangesExpanded(withNumberedNames(withVipRows(withRoles, vips)))),
  };
}

const cidrRowName = /^(pod|service)s? ?(?:cidr|subnet|network|网段)s?$/i;

/** Moves rows such as `Pod CIDR, 10.244.0.0/16` to the settings, if they have no other cell. */
function withCidrRowsAsSettings(table: Table): Table {
  const settings: { podSubnets?: string[]; serviceSubnets?: string[] } = {};
  const rows = table.rows.filter((row) => {
    const [name = '', cell = '', other] = row.filter(Boolean);
    const [, kind] = cidrRowName.exec(name) ?? [];
    const cidr = kind && other === undefined ? parseCidr(cell)?.text : undefined;
    if (cidr) (settings[/pod/i.test(name) ? 'podSubnets' : 'serviceSubnets'] ??= []).push(cidr);
    return cidr === undefined;
  });
  return rows.length === table.rows.length ? table : { ...table, rows, settings };
}

/** Merges tick-box columns such as “Master” and “etcd” into one role column. */
function mergeTickedRoleColumns(table: Table): Table {
  const { rows, heads = [], fields } = table;
  const isTicked = (cell = ''): boolean => /^(?:[x✓✔√●1y是]|yes|true)$/i.test(cell);
  const isTickColumn = (at: number): boolean =>
    knownRolesIn(heads[at]).length > 0 &&
    rows.every((row) => isTicked(row[at]) || /^(?:[-–0n否]?|no|false)$/i.test(row[at] ?? ''));
  const marks = fields.flatMap((field, at) => (field === null && isTickColumn(at) ? at : []));
  if (fields.includes('role') || !marks.some((at) => hasMasterRole(heads[at] ?? ''))) return table;
  const withoutTickColumns = <Cell>(row: readonly Cell[]): Cell[] =>
    row.filter((_, at) => !marks.includes(at));
  const joinHeaders = (some: readonly number[]): string => some.map((at) => heads[at]).join(', ');
  return {
    ...table,
    rows: rows.map((row) => [
      ...withoutTickColumns(row),
      joinHeaders(marks.filter((at) => isTicked(row[at]))) || 'host',
    ]),
    heads: [...withoutTickColumns(heads), joinHeaders(marks)],
    fields: [...withoutTickColumns(fields), 'role'],
  };
}

const splitCellValues = (cell = '', gap = /[\n,;，；、]|<br ?\/?>/): string[] =>
  cell.split(gap).flatMap((part) => part.trim() || []);

/**
 * Splits a row with several names into one row per host. If its other cells have a different number
 * of values, the names go to `unread`.
 */
function splitMultiHostRows(table: Table): Table {
  const { fields } = table;
  const unread = [...(table.unread ?? [])];
  const rows = table.rows.flatMap((row) => {
    const names = splitCellValues(row[fields.indexOf('name')]);
    const cell = row[fields.indexOf('address')] ?? '';
    const addresses = splitCellValues(cell, /[\s,;，；、]|<br ?\/?>/);
    // Several addresses in the same /24 probably belong to different hosts.
    const areNeighbours =
      new Set(addresses.map((each) => each.replace(/\.[\d/]{1,6}$/, ''))).size === 1;
    const count = fields.includes('name') ? names.length : areNeighbours ? addresses.length : 1;
    if (count < 2 || !names.every((name) => /^[\w.-]+$/.test(name))) return [row];
    const columns = fields.map((field, at) => {
      if (field === 'address')
        return addressesOfRange(cell).length > 0 ? addressesOfRange(cell) : addresses;
      return field === null
        ? [row[at] ?? '']
        : splitCellValues(row[at], field === 'role' ? /\n/ : undefined);
    });
    const pairsUp = columns.every(
      ({ length }, at) => length === count || length <= (fields[at] === 'address' ? 0 : 1),
    );
    if (pairsUp)
      return Array.from({ length: count }, (_, at) =>
        columns.map((parts) => parts[at] ?? parts[0] ?? ''),
      );
    for (const each of names.length > 0 ? names : addresses) unread.push(each);
    return [];
  });
  return { ...table, rows, ...(unread.length > 0 && { unread }) };
}

/**
 * Copies the role column into a missing name column if it has host names, such as `k8s-master1`.
 */
function withNamesFromRoles(table: Table): Table {
  const { rows, heads, fields } = table;
  const role = fields.indexOf('role');
  if (heads === undefined || role < 0 || fields.includes('name')) return table;
  const cells = rows.map((row) => row[role] ?? '');
  if (
    new Set(cells).size < cells.length ||
    cells.filter(endsWithDigit).length * 2 <= cells.length
  ) {
    return table;
  }
  return {
    rows: rows.map((row) => [...row, row[role] ?? '']),
    heads: [...heads, heads[role] ?? ''],
    fields: [...fields, 'name'],
  };
}

const serverWord = /(?<=^|[,;+/&、] ?)server(?: node)?(?= ?(?:$|[,;+/&、(]))/i;

/**
 * Replaces the role “server”, as k3s and RKE2 call a master, with “master”, unless the table
 * already has masters.
 */
function withServersAsMasters(table: Table): Table {
  const { rows, heads, fields } = table;
  const [name, role] = [fields.indexOf('name'), fields.indexOf('role')];
  const roleCellOf = (row: readonly string[]): string => row[role] ?? '';
  const servers = rows.filter((row) => serverWord.test(roleCellOf(row)));
  if (servers.length === 0 || rows.some((row) => hasMasterRole(roleCellOf(row)))) return table;
  // Under the header “Type”, or for a name such as `k8s-node1`, “server” means hardware and not a
  // role.
  const isHardware =
    !/role|角色/i.test(heads?.[role] ?? 'role') ||
    servers.some((row) => knownRolesIn(row[name]).some((each) => each !== 'host'));
  if (isHardware && !rows.some((row) => /\bagents?\b/i.test(roleCellOf(row)))) return table;
  return {
    ...table,
    rows: rows.map((row) => row.with(role, roleCellOf(row).replace(serverWord, 'master'))),
  };
}

/** A host with the role “storage” is a worker, unless it is named like a NAS. */
function withStorageAsWorkers(table: Table): Table {
  const [name, role] = [table.fields.indexOf('name'), table.fields.indexOf('role')];
  const rows = table.rows.map((row) =>
    /^storage$/i.test(row[role] ?? '') && !storageDevice.test(row[name] ?? '')
      ? row.with(role, 'storage worker')
      : row,
  );
  return { ...table, rows };
}

/**
 * Adds the roles implied by a column of programs, such as `kube-apiserver, etcd`. Creates the role
 * column if there is none.
 */
function withProgramRoles(table: Table): Table {
  const { rows, heads, fields } = table;
  if (heads === undefined) return table;
  const role = fields.indexOf('role');
  const masters = rows.filter((row) => hasMasterRole(row[role] ?? ''));
  // In the role column, the programs are in brackets.
  const programsAt = (row: readonly string[], at: number): ReadonlySet<string> =>
    programsIn((at === role ? /[(（]([^()（）]*)/.exec(row[at] ?? '')?.[1] : row[at]) ?? '');
  const column = fields.findIndex((field, at) => {
    if (field !== null && field !== 'role') return false;
    if (role < 0) return isProgramsColumn(rows, at);
    // Every master must list programs, because a list for only the first may be meant for all of
    // them.
    return masters.length > 0 && masters.every((row) => programsAt(row, at).size > 0);
  });
  if (column < 0) return table;
  if (role >= 0) {
    const extendedRoleCell = (row: readonly string[]): string => {
      const own = knownRolesIn(row[role]);
      const isHost = own.length > 0 && own.every((each) => componentKinds.some((k) => k === each));
      const more = isHost ? rolesOfPrograms(programsAt(row, column)) : [];
      const roles = [row[role], ...more.filter((each) => !own.includes(each))].join(', ');
      return appendBalancerSoftware(row[column], roles);
    };
    return { ...table, rows: rows.map((row) => row.with(role, extendedRoleCell(row))) };
  }
  return {
    rows: rows.map((row) => [...row, roleCellOfPrograms(row[column] ?? '')]),
    heads: [...heads, heads[column] ?? ''],
    fields: [...fields, 'role'],
  };
}

/**
 * Converts a cell that lists programs into a role cell. Returns it unchanged if no role follows.
 */
function roleCellOfPrograms(cell: string): string {
  const found = programsIn(cell);
  const roles = new Set(rolesOfPrograms(found));
  if (found.has('kubelet') && !roles.has('control-plane')) roles.add('worker');
  if (roles.size === 0 && (found.has('haproxy') || found.has('nginx'))) roles.add('load-balancer');
  return roles.size > 0 ? appendBalancerSoftware(cell, [...roles].join(', ')) : cell;
}

function appendBalancerSoftware(programs: string | undefined, roles: string): string {
  const software = softwareInCell([...programsIn(programs ?? '')].join());
  const isOpen =
    knownRolesIn(roles).includes('load-balancer') && softwareInCell(roles) === undefined;
  return isOpen && software !== undefined ? `${roles}, ${software}` : roles;
}

/**
 * Gives numbered names to rows that share a role as their name, such as “Load balancer”, but have
 * different addresses.
 */
function withNumberedNames(table: Table): Table {
  const [name, address] = [table.fields.indexOf('name'), table.fields.indexOf('address')];
  if (name < 0 || address < 0 || table.fields.includes('host')) return table;
  const addresses = new Map<string, string[]>();
  for (const { [name]: word = '', [address]: own = '' } of table.rows) {
    const before = addresses.get(word) ?? [];
    if (!endsWithDigit(word) && own !== '' && !before.includes(own))
      addresses.set(word, [...before, own]);
  }
  const inventedNames: string[] = [];
  const rows = table.rows.map((row) => {
    const all = addresses.get(row[name] ?? '') ?? [];
    const at = all.indexOf(row[address] ?? '');
    if (all.length < 2 || at < 0) return row;
    const kind = componentKinds.find((each) => knownRolesIn(row[name]).includes(each));
    if (kind === undefined) return row;
    inventedNames.push(`${componentPrefixes[kind]}-${at + 1}`);
    return row.with(name, inventedNames.at(-1)!);
  });
  return { ...table, rows, inventedNames };
}

/** Expands a row with `10.0.0.11-13` or `10.0.0.11 ~ 10.0.0.13` into one row per address. */
function withRangesExpanded(table: Table): Table {
  const [name = -1, role = -1, address = -1] = (['name', 'role', 'address'] as const).map((field) =>
    table.fields.indexOf(field),
  );
  const taken = new Set(table.rows.map((row) => row[name] ?? ''));
  const given = taken.size;
  const rows = table.rows.flatMap((row) => {
    const addresses = addressesOfRange((row[address] ?? '').normalize('NFKC'));
    if (addresses.length === 0) {
      // Without an address, only a name with brackets is expanded: `node[1-3]` is a range, but
      // `node1-3` can be one host.
      const names = !row[address] && row[name]?.endsWith(']') ? namesOfRange(row[name]) : undefined;
      return names?.map((each) => row.with(name, each)) ?? [row];
    }
    const kind = componentKinds.find((each) => knownRolesIn(row[role] ?? row[name]).includes(each));
    const names =
      namesOfRange(row[name] ?? '', addresses.length) ??
      addresses.map(() =>
        takeFreeName(kind === undefined ? 'host' : componentPrefixes[kind], taken),
      );
    return addresses.map((each, at) =>
      row.map((cell, column) =>
        column === address ? each : column === name ? (names[at] ?? '') : cell,
      ),
    );
  });
  return {
    ...table,
    rows,
    inventedNames: [...(table.inventedNames ?? []), ...[...taken].slice(given)],
  };
}

function addressesOfRange(cell: string): string[] {
  const [, network, from, to] =
    /^((?:\d{1,3}\.){3})(\d{1,3}) ?[-–~] ?\1?(\d{1,3})$/.exec(cell) ?? [];
  const length = Number(to) - Number(from) + 1;
  return length > 1 && Number(to) < 256
    ? Array.from({ length }, (_, at) => `${network}${Number(from) + at}`)
    : [];
}

function takeFreeName(prefix: string, taken: Set<string>): string {
  const name = freeName(prefix, taken);
  taken.add(name);
  return name;
}

/**
 * Expands `node01-03`, `node[01:03]` or `node01 ~ node03` into three names. Undefined if the cell
 * is not a range of `wanted` names.
 */
function namesOfRange(cell: string, wanted?: number): string[] | undefined {
  const [, prefix = '', from = '', to] =
    /^([a-z][\w.-]{0,50}?)\[?(\d{1,4}) ?(?:[-–~:]|\.\.) ?\1?(\d{1,4})\]?$/i.exec(cell) ?? [];
  const count = Number(to) - Number(from) + 1;
  if (!(count > 0 && count <= 500) || count !== (wanted ?? count)) return undefined;
  return Array.from(
    { length: count },
    (_, at) => prefix + String(Number(from) + at).padStart(from.length, '0'),
  );
}
