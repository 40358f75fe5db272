import { ipFamily } from '../model/network/ip.ts';
import type { Cluster, Topology } from '../model/topology.ts';
import { componentKindNames } from '../model/wording/kind-names.ts';
import { isInterfaceName } from '../site/usable.ts';
import { addressesInCell } from '../commands/series/cell-addresses.ts';
import { programsIn } from './programs.ts';
import {
  fieldOfHeader,
  guessFieldOfHeader,
  exportedTableFields,
  knownRolesIn,
  partsOfRoleCell,
  plainWord,
  type PlaceField,
  readRoles,
  type TableField,
  withoutAccents,
  sharedFields,
} from './words.ts';

/** The field of each column. `null` for a column that is ignored. */
export type ColumnFields = readonly (TableField | null)[];

export type Rows = readonly (readonly string[])[];

/** Rows of a spreadsheet, padded to equal length. */
export interface Table {
  readonly rows: Rows;
  /** The column headers, if a row has them. */
  readonly heads: readonly string[] | undefined;
  /** Taken from the headers, or guessed from the cells. */
  readonly fields: ColumnFields;
  /** The names of rows that are not among `rows`, because their meaning is unclear. */
  readonly unread?: readonly string[];
  /** The names in `rows` that Quorate has made up for rows without one. */
  readonly inventedNames?: readonly string[];
  /** The hosts of an inventory that are load balancers only by their names. */
  readonly guessedBalancers?: readonly string[];
  /** The numbers of the lines that say more than the table has. */
  readonly looseLines?: readonly number[];
  /** The header and the rows as they were before `withNormalizedRows` rewrote them. */
  readonly writtenRows?: Rows;
  /** The kinds of locations that a list without a header has only by the order of its columns. */
  readonly guessedPlaces?: readonly PlaceField[];
  /** Headings between rows that were read as zones, although no word such as “Site” confirms it. */
  readonly guessedZones?: readonly string[];
  /** Whether the cells are values of a config file, which has no merged cells, states or remarks. */
  readonly isFromConfig?: true;
  /** For each row of a hosts file, the role that its names and its comment suggest. */
  readonly guessedRoles?: readonly (string | undefined)[];
  /** The role cells that a guess has replaced, such as “Server”, by their replacement. */
  readonly writtenRoles?: ReadonlyMap<string, string>;
  /** The login of an inventory, or the pod and service CIDR of a list. */
  readonly settings?: Partial<Cluster> | undefined;
  /** The import of an inventory that shows its installer, whose defaults the rows do not have. */
  readonly imported?: Topology;
}

/**
 * Whether `text` is a host name that contains a hyphen, dot or digit, such as `fra-cp-01` or `db2`.
 */
export function looksLikeHostName(text: string): boolean {
  return /^[a-z][a-z\d.-]*$/i.test(text) && /[-.][a-z\d]|\d/i.test(text);
}

/**
 * Headers of a column of host names. `otherNameHeads` count only if no column has a better header.
 */
const hostNameHeads = /^(?:hostname|fqdn|hostnamefqdn|主机名|主机名称)$/;
const otherNameHeads = /^(?:vm|device|component|instance|机器|虚拟机)$/;

/** Words in a “Hypervisor” column that name no server: products, versions, yes and no. */
const products =
  /^(?:kvm|qemu|xen|lxc|libvirt|virtualbox|hyper-?v|vmware|vsphere|esxi|proxmox|ve|yes|no|是|否|v?\d+\.\d+)$/i;

/** Matches a port or an outlet, as in `sw1/0/12`. Its switch would not count as shared. */
const namesPort = /[/:]\d|\b(?:port|outlet)/i;

/**
 * For each field, whether a cell can be its value. Used if a column's header is missing or
 * ambiguous.
 */
export const cellFits: Readonly<Record<TableField, (cell: string) => boolean>> = {
  // Rejects text that still has separators, and config lines such as `kind: Cluster` or `{ "name":
  // 1 }`.
  name: (cell) =>
    /^[\p{L}\p{N}_][^,;|\t{}<>]*(?<!:)$/u.test(cell) &&
    /\p{L}/u.test(cell) &&
    !/: /.test(cell) &&
    ipFamily(cell) === undefined,
  role: (cell) => readRoles(cell).ok,
  host: () => true,
  address: (cell) => addressesInCell(cell).some((part) => ipFamily(part) !== undefined),
  interface: (cell) => isInterfaceName(cell) && /^[a-z]/.test(cell),
  region: () => true,
  zone: () => true,
  rack: () => true,
  // Rejects sizes and kinds of disks, and the addresses of a storage network.
  storage: (cell) =>
    !/^[\d.,]+ ?(?:[gmt]i?b?\b|x|$)|^(?:ssd|hdd|nvme|sas|sata)$/i.test(cell) &&
    !cellFits.address(cell),
  // Rejects power states and watts.
  power: (cell) =>
    !/^(?:(?:powered ?)?(?:on|off)|running|yes|no|[\d.,]+ ?k?w|开机?|关机?)$/i.test(cell) &&
    !namesPort.test(cell),
  switch: (cell) => !namesPort.test(cell),
  hypervisor: (cell) => !cell.split(/[ /]+/).every((word) => products.test(word)),
  version: (cell) => /^v?\d+\.\d+/.test(cell),
  port: (cell) => /^\d{1,5}$/.test(cell),
};

/** Whether a row has the names of columns and not the values of a host. */
export function isHeaderRow(cells: readonly string[]): boolean {
  // `worker1 | node | A机房` is a host, although its other cells have the words of headers.
  const first = cells.find((cell) => cell !== '') ?? '';
  const isHost = endsWithDigit(first) && looksLikeHostName(first) && !fieldOfHeader(first);
  if (isHost || cells.some((cell) => cellFits.address(cell))) return false;
  const known = cells.map(fieldOfHeader).filter((field) => field !== undefined);
  if (known.length > 1 || known[0] === 'name' || (cells.length === 1 && known.length === 1)) {
    return true;
  }
  const likely = cells.filter(
    (cell) =>
      (fieldOfHeader(cell) ?? guessFieldOfHeader(cell)) !== undefined ||
      ((known.includes('address') || known.includes('host')) &&
        otherNameHeads.test(plainWord(cell))),
  );
  return likely.length > 1;
}

/**
 * Whether the first row is a header in an unknown language: it has no digit and no master role,
 * while one column has an address in every other row.
 */
export function hasUnknownHeader([first = [], ...rows]: Rows): boolean {
  const words = first.filter((cell) => cell !== '');
  return (
    words.length > 1 &&
    rows.length > 1 &&
    words.every((cell) => !/\d/.test(cell) && !hasMasterRole(cell)) &&
    first.every((head, at) => head !== '' || rows.every((row) => !row[at])) &&
    first.some((_head, at) => rows.every((row) => cellFits.address(row[at] ?? '')))
  );
}

/**
 * Finds the field of each column by its header. A header such as “Server type” counts only if the
 * cells below it fit, for example “master” but not “virtual”.
 */
export function fieldsFromHeaders(heads: readonly string[], rows: Rows): ColumnFields {
  const fields: (TableField | null)[] = heads.map(() => null);
  const assignField = (field: TableField | undefined, column: number): void => {
    if (field !== undefined && fields[column] === null && !fields.includes(field)) {
      fields[column] = field;
    }
  };
  const saysRole = (head: string): boolean =>
    fieldOfHeader(head) === 'role' && /role|角色/i.test(withoutAccents(head));
  assignField('address', nodeAddressColumn(heads, rows));
  for (const [column, head] of heads.entries()) {
    const field = fieldOfHeader(head);
    const doubtful = (['hypervisor', 'interface', ...sharedFields] as const).find(
      (each) => each === field,
    );
    // A column “Type” has no roles if another column is named “Role”, or if none of its cells is a
    // role. Proxmox writes `qemu` under “Type”.
    const hasNoRole =
      field === 'role' &&
      !saysRole(head) &&
      (heads.some(saysRole) || !rows.some((row) => cellFits.role(row[column] ?? '')));
    if (hasNoRole) continue;
    if (!doubtful || mostCellsFitField(rows, column, doubtful)) assignField(field, column);
  }
  for (const [column, head] of heads.entries()) {
    const field = guessFieldOfHeader(head);
    if (field !== undefined && mostCellsFitField(rows, column, field)) assignField(field, column);
  }
  chooseNameColumn(fields, heads, rows);
  const findUnusedColumn = (fit: (cell: string) => boolean): number =>
    heads.findIndex((head, at) => {
      const cells = new Set(rows.map((row) => row[at] ?? '').filter(fit));
      // Skips columns that repeat a value, such as a gateway, and BMC columns, which Kubernetes
      // cannot use.
      const isOwn = cells.size * 2 > rows.length && !/bmc|ipmi|\bilo|idrac|带外/i.test(head);
      return fields[at] === null && isOwn;
    });
  assignField('address', findUnusedColumn(cellFits.address));
  if (heads.every((head) => fieldOfHeader(head) !== 'role') && fields.includes('address'))
    assignField('name', findUnusedColumn(looksLikeHostName));
  // A column with any header, even “Remarks”, is the role column if it has mostly roles, including
  // a master.
  const roles = heads.findIndex(
    (head, column) =>
      fields[column] === null &&
      !isNodeColumn(head, rows, column) &&
      hasMostlyRoles(rows.flatMap((row) => row[column] || [])) &&
      !isProgramsColumn(rows, column),
  );
  assignField('role', roles);
  assignField('zone', broadestLocationColumn(heads, rows));
  const rivals = conflictingZoneColumns({ heads, rows });
  return fields.map((field, at) => (rivals.includes(at) ? null : field));
}

/** Of several columns of addresses, the first that is not that of a management network. Or -1. */
function nodeAddressColumn(heads: readonly string[], rows: Rows): number {
  const columns = [...heads.keys()].filter(
    (at) =>
      (fieldOfHeader(heads[at]!) ?? guessFieldOfHeader(heads[at]!)) === 'address' &&
      mostCellsFitField(rows, at, 'address'),
  );
  const others = columns.filter((at) => !/mgmt|management|oob|storage|存储|管理/i.test(heads[at]!));
  return others.length < columns.length ? (others[0] ?? -1) : -1;
}

/** Whether most cells consist mostly of roles, as `old master, etcd, HAProxy` does, and one has a master. */
function hasMostlyRoles(cells: readonly string[]): boolean {
  const fitting = cells.filter((cell) => {
    const parts = partsOfRoleCell(cell);
    return cellFits.role(cell) || parts.filter(isComponentRole).length * 2 > parts.length;
  });
  const namesMaster = (cell: string): boolean =>
    [cell, ...cell.split(/[ ,;+/、]/)].some(hasMasterRole);
  return fitting.length * 2 > cells.length && fitting.some(namesMaster);
}

/**
 * Columns that could each be the zones, and that group the hosts differently. “Zone” can have LAN and
 * DMZ beside the real sites, so only the user can choose.
 */
function conflictingZoneColumns({ heads = [], rows }: Pick<Table, 'heads' | 'rows'>): number[] {
  const named = heads.flatMap((head, at) =>
    (fieldOfHeader(head) ?? guessFieldOfHeader(head)) === 'zone' &&
    mostCellsFitField(rows, at, 'zone')
      ? at
      : [],
  );
  const isVague = named.every(
    (at) => /zone/i.test(heads[at] ?? '') && !/avail/i.test(heads[at] ?? ''),
  );
  const columns = [...named, isVague ? broadestLocationColumn(heads, rows) : -1].filter(
    (at) => at >= 0,
  );
  const countGroups = (some: readonly number[]): number =>
    new Set(rows.map((row) => some.map((at) => row[at]).join('\t'))).size;
  return columns.some((at) => countGroups([at]) < countGroups(columns)) ? columns : [];
}

/** Headers of location columns that are used as zones only if the table has no zone column. */
const placeHeads =
  /^(?:location|city|campus|building|(?:server)?room|(?:data)?hall|位置|地点|站点|城市)$/;

/** Whether a header is exactly a word for a kind of location. “Time zone” only ends with one. */
export const isLocationHeader = (head: string): boolean =>
  fieldOfHeader(head.replace(/\([^()]*\)| (?:name|id)$/i, '')) !== undefined ||
  placeHeads.test(plainWord(head));

/**
 * The index of the location column with the fewest distinct values, or -1. Columns with rack
 * positions, such as `R1-U12`, are skipped.
 */
function broadestLocationColumn(heads: readonly string[], rows: Rows): number {
  const columns = heads.flatMap((head, at) => {
    if (!placeHeads.test(plainWord(head))) return [];
    const cells = [...new Set(rows.flatMap((row) => row[at] || []))];
    const isInRack = cells.some((cell) => /(?<![a-z])(?:rack|u ?\d)|机柜|机架/i.test(cell));
    return cells.length === 0 || isInRack ? [] : { at, count: cells.length };
  });
  return columns.toSorted((one, other) => one.count - other.count)[0]?.at ?? -1;
}

/**
 * Updates `fields` with the best name column. Columns such as “Name”, “VM” and “Host” can each have
 * the host name, a label or the hypervisor.
 */
function chooseNameColumn(
  fields: (TableField | null)[],
  heads: readonly string[],
  rows: Rows,
): void {
  const findColumnByHeader = (words: RegExp): number =>
    heads.findIndex(
      (head, at) =>
        fields[at] !== 'name' && words.test(plainWord(head)) && mostCellsFitField(rows, at, 'name'),
    );
  const [name, host] = [fields.indexOf('name'), fields.indexOf('host')];
  const isPlainHost = fieldOfHeader(heads[host] ?? '') === 'host';
  const isLabel = rows.filter((row) => row[name]?.includes(' ')).length * 2 > rows.length;
  // Prefers a name column with unique values, because Proxmox repeats the hypervisor under “Node”.
  const countDistinct = (at: number): number => new Set(rows.flatMap((row) => row[at] || [])).size;
  const address = fields.indexOf('address');
  const unique = heads.findIndex(
    (head, at) =>
      (fieldOfHeader(head) ?? guessFieldOfHeader(head) ?? (/^vm$/i.test(head) && 'name')) ===
        'name' &&
      countDistinct(name) < rows.filter((row) => row[name]).length &&
      countDistinct(at) === rows.length &&
      (address < 0 || countDistinct(address) > countDistinct(name)),
  );
  const guest = name >= 0 ? name : findColumnByHeader(otherNameHeads);
  const hasGuests =
    name >= 0 ||
    (countDistinct(guest) === rows.length &&
      (countDistinct(host) < rows.length || /^vm$/i.test(heads[guest] ?? '')));
  const isHypervisor =
    hasSharedHost(rows, fields) || (hasGuests && hostColumnDiffers({ heads, rows, fields }, guest));
  const better =
    name >= 0
      ? [isLabel ? findColumnByHeader(hostNameHeads) : -1, unique, name]
      : [
          isPlainHost && !isHypervisor ? host : -1,
          findColumnByHeader(hostNameHeads),
          findColumnByHeader(otherNameHeads),
          host,
          // In a list of physical servers, the hypervisor column has the names.
          fields.indexOf('hypervisor'),
        ];
  const chosen = better.find((at) => at >= 0);
  if (host >= 0 && !isPlainHost) fields[host] = null;
  else if (host >= 0 && isHypervisor) {
    fields[host] =
      fields.includes('hypervisor') || !mostCellsFitField(rows, host, 'hypervisor')
        ? null
        : 'hypervisor';
  }
  if (name >= 0) fields[name] = null;
  if (chosen !== undefined) fields[chosen] = 'name';
}

/**
 * Whether the column “Host” names other servers, such as hypervisors, than the column at `name`.
 * False for Quorate's own table, and if “Host” only has each row's own DNS name or address.
 */
function hostColumnDiffers({ heads, rows, fields }: Table, name: number): boolean {
  if (exportedTableFields(() => false).every((field) => heads?.includes(field))) return false;
  const host = fields.indexOf('host');
  const filled = rows.filter((row) => row[host]);
  const areUnique = new Set(filled.map((row) => row[host])).size === filled.length;
  return filled.some(({ [name]: own = '', [host]: cell = '' }) => {
    const isOwnAddress = cellFits.address(cell) && !fields.includes('address');
    if (areUnique && (isOwnAddress || own.includes(' '))) return false;
    return plainWord(cell.split('.')[0]!) !== plainWord(own.split('.')[0]!);
  });
}

/** Whether a column says on which node something runs, as in a list of pods. */
function isNodeColumn(head: string, rows: Rows, column: number): boolean {
  const names = rows.map((row) => row[column] ?? '').filter((cell) => endsWithDigit(cell));
  const isNamed = ['name', 'host'].includes(fieldOfHeader(head) ?? guessFieldOfHeader(head) ?? '');
  return names.length > 0 && (isNamed || new Set(names).size < names.length);
}

/** Whether a column lists the programs on each host, recognised by a cell with `apiserver`. */
export function isProgramsColumn(rows: Rows, column: number): boolean {
  return rows.some((row) => programsIn(row[column] ?? '').has('apiserver'));
}

/** Whether rows with different addresses have the same host. */
function hasSharedHost(rows: Rows, fields: ColumnFields): boolean {
  const [host, address] = [fields.indexOf('host'), fields.indexOf('address')];
  const filled = rows.filter((row) => row[host] && row[address]);
  const last = new Map(filled.map((row) => [row[host], row[address]]));
  return filled.some((row) => last.get(row[host]) !== row[address]);
}

/** Whether `cell` ends in a digit. This distinguishes the name `master1` from the role `master`. */
export function endsWithDigit(cell: string): boolean {
  return /\d$/.test(cell);
}

export const isComponentRole = (text: string): boolean =>
  knownRolesIn(text).some((role) => role in componentKindNames);

/** Whether `cell` or one of its words is a component's role, as in `etcd witness`. */
export const hasRoleWord = (cell = ''): boolean =>
  [cell, ...cell.split(' ')].some((word) => !endsWithDigit(word) && isComponentRole(word));

export function hasMasterRole(cell: string): boolean {
  const read = readRoles(cell);
  return read.ok && read.roles.includes('control-plane');
}

/**
 * The score of a valid cell in `scoreColumns`. Zones score nothing, because any text can name one.
 */
const weights: Readonly<Partial<Record<TableField, number>>> = { name: 1, role: 2, address: 2 };

/**
 * Scores how well `fields` fits the rows. Recognised headers and valid cells add points, and
 * invalid cells subtract them.
 */
export function scoreColumns(rows: Rows, fields: ColumnFields, headed: boolean): number {
  let sum = headed ? fields.filter((field) => field !== null).length : 0;
  for (const row of rows) {
    for (const [column, field] of fields.entries()) {
      const cell = row[column] ?? '';
      if (field === null || cell === '') continue;
      const weight = weights[field] ?? 0;
      if (cellFits[field](cell)) sum += weight;
      // An unknown role under a header costs nothing, because a list can have hosts outside the
      // cluster. Nor does a phrase such as `etcd witness`.
      else if (field !== 'role' || !(headed || hasRoleWord(cell))) sum -= weight;
    }
  }
  return sum;
}

/** Whether most cells of a column can be values of the field. */
export function mostCellsFitField(rows: Rows, column: number, field: TableField): boolean {
  const filled = rows.map((row) => row[column] ?? '').filter((cell) => cell !== '');
  return filled.length > 0 && filled.filter(cellFits[field]).length * 2 > filled.length;
}
