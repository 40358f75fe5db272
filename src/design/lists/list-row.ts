import { ipFamily } from '../model/network/ip.ts';
import type { Message } from '../model/message.ts';
import { endpointKinds } from '../model/topology.ts';
import type { ListedSize } from './cell-sizes.ts';
import type { Table } from './column-fields.ts';
import { type Cells, isHostRoleCell } from './merged-cells.ts';
import type { ColumnMeaning, PlaceField, RowRole, TableField } from './words.ts';

/** A problem with a row. `field` is the column, if the problem is in one cell. */
export interface RowProblem {
  readonly field: TableField | undefined;
  readonly message: Message;
}

/** One parsed row of a host list. `parseHostList` creates it for both pasting and importing. */
export interface ListRow {
  readonly name: string;
  /** Whether Quorate numbered the row, because the list has no name for it. */
  readonly hasInventedName?: boolean | undefined;
  readonly roles: readonly RowRole[];
  /** What the role cell names besides the roles of the cluster, such as `bastion`. */
  readonly services: readonly string[];
  /** Whether the row has the address of the ingress. It then has no role, and is not a host. */
  readonly isIngressAddress: boolean;
  /** Name of the component's host. Empty if the row describes the host itself. */
  readonly host: string;
  readonly addresses: readonly string[];
  /** The cells of the row, including the values in `filled`. */
  readonly cells: Cells;
  /** Values for empty cells, from merged cells above or from the name. */
  readonly filled: Cells;
  /** Where the role comes from, unless its cell states it. */
  readonly guessedFrom: 'name' | 'phrase' | 'above' | undefined;
  readonly problems: readonly RowProblem[];
  /** Whether the problems are so serious that no element can be created from the row. */
  readonly isUnusable: boolean;
  /** What decides the role: its cell, or else the pattern of its name, such as `k8s-mst*`. */
  readonly word: string;
  /** The word for the row's cluster, such as `Env:prod`, if a column names clusters. */
  readonly cluster?: string | undefined;
  /** The installer that the role names, as `rke2 server` does. */
  readonly installer?: 'rke2' | 'k3s' | undefined;
  /** The CPUs and the memory of the row's host. */
  readonly size?: ListedSize;
  /** Notes on the cells with sizes that were not read. They never keep the row from being used. */
  readonly sizeNotes?: readonly Message[];
  /** Whether the design that the list edits already has a role for the row's name. */
  readonly isKnown?: boolean;
  /** Whether the user leaves the row out. It is then unusable, but has no problem. */
  readonly isSkipped?: true;
}

export const rowsWithRole = (rows: readonly ListRow[], role: RowRole): ListRow[] =>
  rows.filter(({ roles, isUnusable }) => !isUnusable && roles.includes(role));

/** The installer that the masters' roles name. Undefined if they name none, or several. */
export function installerInRows(rows: readonly ListRow[]): ListRow['installer'] {
  const [first, second] = new Set(
    rowsWithRole(rows, 'control-plane').flatMap(({ installer }) => installer ?? []),
  );
  return second ? undefined : first;
}

export const isEndpointRow = ({ roles }: ListRow): boolean =>
  endpointKinds.some((kind) => roles.includes(kind));

/** The parts of a host's name, such as `fra` and `cp1`. Empty unless there are several. */
export function namePartsOf({ name, host, roles }: ListRow): string[] {
  const parts = (host || name).split(/[-._]/);
  return parts.length > 1 && roles.every(isHostRoleCell) && !ipFamily(host || name) ? parts : [];
}

/** What the user has chosen for a list, in the paste dialog or with `--apply`. */
export interface ListChoices {
  /** The meaning of columns, by their position from 0. `null` turns one off. */
  readonly columns?: Readonly<Record<number, ColumnMeaning | null>>;
  /** The part of the host names that gives a location, from 0: `{ zone: 0 }` for `fra-cp1`. */
  readonly nameParts?: Readonly<Partial<Record<PlaceField, number>>>;
  /** The answer “None”: no column says where a host runs, except those with such a meaning. */
  readonly hasNoOtherLocation?: boolean;
  /**
   * The meaning of a row's `word`: roles such as `master+etcd`, `vip` or `skip`.
   * That of its `cluster` is `use` or `skip`.
   */
  readonly words?: ReadonlyMap<string, string>;
  /** The address of the API, or `none`. */
  readonly api?: string;
  /**
   * Whether an empty location cell takes the value above it. False by default, because a guessed
   * location can change the verdict.
   */
  readonly mergedPlaces?: boolean;
  /** Whether an empty role cell takes the value above it. True by default. */
  readonly mergedRoles?: boolean;
  /** Whether the user has confirmed all that the preview names as unused or guessed. */
  readonly confirmed?: boolean;
  /** Whether rows without a location keep that of the placeholder hosts that they rename. */
  readonly keepsDrawnPlaces?: boolean | undefined;
}

export interface TypedList {
  /**
   * The table with `choices.columns` applied. If it has no role column, one is added with roles
   * guessed from the names.
   */
  readonly table: Table;
  readonly choices: ListChoices;
  readonly rows: readonly ListRow[];
  /** The positions of the columns with CPUs, memory, disk size or VLAN. */
  readonly sizeColumns: readonly number[];
  /** Whether a cell states the role of a master. Otherwise the names give the roles. */
  readonly statesMasters: boolean;
  /** The hosts whose names suggest no role, in a list without a column of roles. */
  readonly withoutRole: readonly string[];
}

/**
 * The port in the row of a load balancer, or else in that of the only VIP. Port 22, and a port other than 6443 that other hosts have
 * too, is that of SSH.
 */
export function balancerPortOf({ roles, cells }: ListRow, rows: readonly ListRow[]) {
  if (!roles.includes('load-balancer')) return undefined;
  const [vip, otherVip] = rowsWithRole(rows, 'vip');
  const ofVip = otherVip === undefined && vip?.cells.port !== '6443' ? vip?.cells.port : undefined;
  const cell = cells.port || ofVip;
  const port = Number(cell);
  if (!(port > 0 && port < 65_536) || port === 22) return undefined;
  const isShared = rows.some(
    (row) => row.cells.port === cell && !row.roles.includes('load-balancer') && !isEndpointRow(row),
  );
  return isShared && port !== 6443 ? undefined : port;
}
