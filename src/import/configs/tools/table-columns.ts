import type { Cells } from '../../../design/commands/table/merged-cells.ts';
import { addressesInCell } from '../../../design/commands/table/cell-addresses.ts';
import { isMaster, rivalPlaces } from '../../../design/commands/table/column-fields.ts';
import { readTable, type PastedTable } from '../../../design/commands/table/read-table.ts';
import { plainWord, readRoles } from '../../../design/commands/table/words.ts';
import { ipFamily } from '../../../design/model/ip.ts';
import { isOfOtherProgram } from '../account/mentions.ts';
import { roleOfName } from '../text/role-of-name.ts';

const clusterHeads =
  /^(?:(?:k8s|kubernetes)?cluster(?:name)?|env|environment|stage|集群|集群名称?|环境)$/;
const locationHeads =
  /locat|place|building|room|city|floor|chassis|power|switch|domain|位置|地点|站点|城市|楼/;
const stateHeads = /status|state|状态/;
const inService =
  /^(?:|active|running|ready|up|on|online|ok|inuse|live|prod|production|poweredon|运行中?|在用|正常|在线)$/;
/** Any other state, such as “standby”, makes the design incomplete. */
const isOff = (cell: string): boolean => /^(?:(?:powered)?off|offline|down)$/.test(plainWord(cell));
/** Addresses that Kubernetes does not use. */
const otherAddressHeads =
  /bmc|ipmi|ilo|idrac|gateway|gw|dns|ntp|mask|public|external|storage|带外|网关|掩码|公网|外网|存储/;
const hardwareHeads =
  /cpu|core|ram|mem|disk|os|system|version|kernel|model|owner|内存|磁盘|硬盘|系统|配置|版本|型号/;

const isInService = (cell: string): boolean => inService.test(plainWord(cell));
/** “Firewall status” can be off, too. */
const isOfHostState = (head: string): boolean =>
  stateHeads.test(plainWord(head)) && /^(?:power)?$/.test(plainWord(head).replace(stateHeads, ''));

/** The cell of a row that says that its host does not run. */
export function offStateIn(
  { heads = [] }: PastedTable,
  row: readonly string[],
): string | undefined {
  return row.find((cell, at) => isOff(cell) && isOfHostState(heads[at] ?? ''));
}

export interface UnusedColumn {
  readonly head: string;
  readonly kind: 'column' | 'zone-column';
  /** Whether it may say where a host is, whether it runs, or which address it has. */
  readonly matters: boolean;
}

/**
 * The columns with cells that give no fact.
 * @param used the rows whose state became a fact
 */
export function unusedColumns(
  { heads, rows, fields }: PastedTable,
  used: ReadonlySet<readonly string[]> = new Set(),
): UnusedColumn[] {
  const cell = (row: readonly string[], field: 'role' | 'name'): string =>
    row[fields.indexOf(field)] ?? '';
  const masters = rows.filter(
    (row) => isMaster(cell(row, 'role')) || roleOfName(cell(row, 'name')) === 'control-plane',
  );
  const rivals = fields.includes('zone') ? [] : rivalPlaces({ heads, rows });
  return fields.flatMap((field, column): UnusedColumn[] => {
    const cells = rows.map((row) => row[column] ?? '').filter((each) => each !== '');
    const head = heads?.[column] || `#${column + 1}`;
    const word = plainWord(head);
    if (field !== null || cells.length === 0) return [];
    if (rivals.includes(column)) return [{ head, kind: 'zone-column', matters: true }];
    // One cluster of a table that was split by this column.
    if (clusterHeads.test(word) && new Set(cells.map(plainWord)).size === 1) return [];
    const isRead = (row: readonly string[]): boolean =>
      isInService(row[column] ?? '') || (isOff(row[column] ?? '') && used.has(row));
    if (isOfHostState(head) && cells.some(isOff) && rows.every(isRead)) return [];
    const values = new Set(masters.map((row) => plainWord(row[column] ?? '')).filter(Boolean));
    const matters = (): boolean => {
      if (stateHeads.test(word)) return !cells.every(isInService);
      if (cells.some((each) => addressesInCell(each).some((part) => ipFamily(part)))) {
        return !otherAddressHeads.test(word);
      }
      if (locationHeads.test(word)) return true;
      if (clusterHeads.test(word)) return new Set(cells.map(plainWord)).size > 1;
      if (hardwareHeads.test(word)) return false;
      // Whatever divides the masters into groups can be a location.
      if (values.size > 1 && values.size < masters.length) return true;
      // Without zones, so can words that group all hosts in another way than their roles do.
      const groups = new Set(cells).size;
      const roleOf = (row: readonly string[]) => cell(row, 'role') || roleOfName(cell(row, 'name'));
      const pairs = new Set(rows.map((row) => [roleOf(row), row[column]].join()));
      return (
        !fields.includes('zone') &&
        rows.every((row) => /^\p{L}/u.test(row[column] ?? '')) &&
        groups < rows.length &&
        pairs.size > new Set(rows.map(roleOf)).size
      );
    };
    return [{ head, kind: 'column', matters: matters() }];
  });
}

/** Whether a role such as “bastion” or “MySQL master” is that of a host outside the cluster. */
export function isOutsideRole(cell: string): boolean {
  const role = roleOfName(cell.toLowerCase());
  const isOther = role === 'other' || (role === undefined && isOfOtherProgram(cell));
  // “master, nfs” is a master, too, and “ingress VIP” is no host.
  return (
    isOther && !/vip/i.test(cell) && !cell.split(/[,;+/&、]/).some((part) => readRoles(part).ok)
  );
}

/**
 * The table once for each cluster that a column of it names, with empty lines for the rows of the
 * others. Undefined if it has one cluster.
 */
export function tablesByCluster(text: string): string[] | undefined {
  const reading = readTable(text);
  if (!reading.ok) return undefined;
  const { heads = [], rows, fields } = reading.table;
  const column = heads.findIndex((head, at) => !fields[at] && clusterHeads.test(plainWord(head)));
  const lines = text.split('\n');
  const owners = new Map<number, string>();
  let [from, above] = [0, ''];
  for (const row of rows) {
    const key = row[fields.indexOf('address')] || (row[fields.indexOf('name')] ?? '');
    // A merged cell has its value in the first row.
    above = plainWord(row[column] ?? '') || above;
    const line = lines.findIndex((each, at) => at >= from && each.includes(key));
    if (key === '' || line < 0) continue;
    owners.set(line, above);
    from = line + 1;
  }
  const clusters = [...new Set(owners.values())];
  if (column < 0 || clusters.length < 2 || clusters.length > mostClusters) return undefined;
  return clusters.map((cluster) =>
    lines.map((line, at) => ((owners.get(at) ?? cluster) === cluster ? line : '')).join('\n'),
  );
}

const mostClusters = 50;

/** Tells for a row whether the list has roles, but none for its host. A bastion or VIP needs none. */
export function lacksRoleIn(all: readonly Cells[]): (cells: Cells) => boolean {
  const nameOf = ({ name, address = '' }: Cells): string => (name || address).toLowerCase();
  const stated = new Set(all.filter(({ role }) => role).map(nameOf));
  return (cells) => {
    const name = nameOf(cells);
    return (
      cells.role === '' && !stated.has(name) && !isOutsideRole(name) && roleOfName(name) !== 'vip'
    );
  };
}
