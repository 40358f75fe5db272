import { deviceWords } from '../model/wording/device-words.ts';
import {
  componentKindNames,
  endpointKindNames,
  failureDomainKindNames,
} from '../model/wording/kind-names.ts';
import { type WordRole, createRoleFinder } from '../model/wording/role-words.ts';
import type { ComponentKind, EndpointKind, LocationKind } from '../model/topology.ts';
import { memoizeByText } from '../model/utils/memoize.ts';
import { cloudOfBalancer } from './cloud-role.ts';
import { programOf, programsIn } from './programs.ts';

/** Columns that say where a host is. Each location is inside the previous one. */
export const placeFields = ['region', 'zone', 'rack', 'hypervisor'] as const;
export type PlaceField = (typeof placeFields)[number];

/** Columns that name what hosts share besides their location. `shared-columns.ts` applies them. */
export const sharedFields = ['storage', 'power', 'switch'] as const;

/** Fields that a column of a pasted table can have. */
export const tableFields = [
  'name',
  'role',
  'host',
  'address',
  'interface',
  ...placeFields,
  ...sharedFields,
  'version',
  'port',
] as const;
export type TableField = (typeof tableFields)[number];

/**
 * What the user can say that a column is. A cluster selects rows, and sizes can fill several
 * columns, so neither is a field.
 */
export const columnMeanings = [...tableFields, 'cluster', 'size'] as const;
export type ColumnMeaning = (typeof columnMeanings)[number];

/**
 * The columns of the tables that Quorate writes. `hypervisor`, `interface` and the `sharedFields` are included only if
 * `has` accepts them.
 */
export function exportedTableFields(has: (field: TableField) => boolean): readonly TableField[] {
  return tableFields.filter(
    (field) => !['hypervisor', 'interface', ...sharedFields].includes(field) || has(field),
  );
}

/** Column headers for each field, in the form that {@link plainWord} returns. */
const headWords: Readonly<Record<TableField, string>> = {
  name: 'name hostname node nodename server servername machine element 名称 名字 主机名 主机名称 节点 节点名 节点名称 服务器 机器名',
  role: 'role roles kind type 角色 类型 种类 用途',
  host: 'host runson onhost 主机 所在主机',
  address:
    'address addresses ip ips ipaddress ipaddresses iprange ipv4 ipv6 ip地址 地址 管理ip 内网ip 主机ip 节点ip',
  interface: 'interface nic 网卡 网卡名 网卡名称 网口',
  region: 'region 地域 区域 大区',
  zone: 'zone az availabilityzone datacenter datacentre dc site 可用区 机房 数据中心',
  rack: 'rack cabinet 机架 机柜',
  hypervisor:
    'hypervisor hypervisorhost hypervisornode proxmox proxmoxhost proxmoxnode pve pvehost pvenode esx esxhost esxi esxihost kvmhost hypervhost vmhost physicalhost physicalserver 宿主机 所在宿主机 物理机 所在物理机',
  storage: 'storage datastore storagearray sharedstorage 数据存储 共享存储',
  power: 'power powerfeed powerdomain pdu 供电 供电域 电源',
  switch: 'switch torswitch 交换机',
  version: 'version release kubernetesversion k8sversion 版本 版本号',
  port: 'port 端口 端口号',
};

/** Kinds of elements that a row can describe. */
export type RowRole = ComponentKind | EndpointKind | LocationKind | 'host';

/**
 * The words for the other kinds of rows than those in `role-words.ts`. They are in all languages, so
 * that reading a list does not need loaded translations.
 */
const kindWords: Readonly<Record<Exclude<RowRole, WordRole>, string>> = {
  host: 'host server machine vm 主机 服务器 机器 虚拟机',
  region: 'region 地域',
  zone: 'zone az availabilityzone 机房 可用区',
  rack: 'rack cabinet 机柜 机架',
  hypervisor: 'hypervisor esxi 宿主机',
  power: 'power powerdomain 电源 供电域',
  switch: 'switch 交换机',
  'kube-vip': 'kubevip kubevip地址',
  'cloud-lb': 'cloudlb cloudloadbalancer 云负载均衡',
  'external-lb':
    'externallb externalloadbalancer hardwarelb hardwareloadbalancer adc citrix 外部负载均衡 外部负载均衡器 硬件负载均衡 硬件负载均衡器 负载均衡设备',
  'node-proxy': 'nodeproxy proxyoneachnode localproxy kubeprism 节点本地代理 节点代理 本地代理',
  dns: 'dns dns入口',
  direct: 'direct 直连 直连入口',
};

const headFields = new Map<string, TableField>(
  tableFields.flatMap((field) => headWords[field].split(' ').map((word) => [word, field] as const)),
);

const roles = new Map<string, RowRole>();
for (const [role, words] of Object.entries(kindWords) as [RowRole, string][]) {
  for (const word of [...words.split(' '), plainWord(role)]) roles.set(word, role);
}
for (const names of [componentKindNames, failureDomainKindNames, endpointKindNames]) {
  // A row with the role “storage” is a host.
  for (const [kind, { en }] of Object.entries(names))
    if (kind !== 'storage') roles.set(plainWord(en), kind as RowRole);
}
// Only the whole cell, because a “vSAN witness” is not an etcd member.
for (const word of ['witness', '仲裁']) roles.set(word, 'etcd');

const findRole = createRoleFinder('cell', '^', '(?:node)?$');
const roleOfWord = (text: string): RowRole | undefined =>
  roles.get(plainWord(text)) ?? findRole(plainWord(text));

/** A word without spaces and punctuation, in lower case. */
export function plainWord(text: string): string {
  return text
    .normalize('NFKC')
    .toLowerCase()
    .replace(/[^\p{L}\p{N}]+/gu, '');
}

/** Turns `Rôle` into `Role`. */
export const withoutAccents = (text: string): string =>
  text.normalize('NFD').replace(/[\u0300-\u036F]/g, '');

/** Returns the field of a column header, or undefined if it is unknown. */
export const fieldOfHeader = memoizeByText((text): TableField | undefined =>
  headFields.get(plainWord(withoutAccents(text))),
);

/**
 * Header words, longest first, for matching the end of headers such as “Server role”. Callers must
 * also check the cells, because “type” can mean a disk type.
 */
const headEnds: readonly (readonly [string, TableField])[] = tableFields
  .flatMap((field) => headWords[field].split(' ').map((word) => [word, field] as const))
  .toSorted(([one], [other]) => other.length - one.length);

/** Matches unrelated headers that end with a known word, such as “OS version” and “公网IP”. */
const otherHeads =
  /\b(?:os|ssh|bmc|ipmi|ilo|idrac|kernel|disk|user|cluster|domain|project|app|public|external|floating|gateway|dns|ntp)\b|操作系统|系统|内核|磁盘|硬盘|用户|集群|域名|项目|应用|公网|外网|浮动|网关|带外|掩码/i;

/** Returns the field that a longer column header probably means. */
export const guessFieldOfHeader = memoizeByText((text): TableField | undefined => {
  const words = withoutAccents(text)
    .replace(/\([^()]*\)|（[^（）]*）/g, ' ')
    .toLowerCase()
    .split(/[^\p{L}\p{N}]+/u)
    .filter((word) => word !== '');
  if (otherHeads.test(words.join(' '))) return undefined;
  const ends = words.map((_word, at) => words.slice(at).join(''));
  const [whole = ''] = ends;
  const found = headEnds.find(([word]) =>
    // Matches Chinese words as a plain suffix, because Chinese has no spaces between words.
    /\p{Script=Han}/u.test(word) ? word.length > 1 && whole.endsWith(word) : ends.includes(word),
  );
  return found?.[1];
});

const noPlace = /^(?:[\p{P}\p{Sk}\p{Sm}\s]*|same|ditto|无|暂无|待定|未知|未分配)$/iu;
/** Matches the errors of spreadsheets in any language, such as `#REF!` and `#NV`, but not `#A1`. */
const spreadsheetError = /^(?:#\p{L}[\p{L}\d/_ ]*[!?]|#[¡¿]?[\p{L}/_.]{2,}[!?]?|err:\d+)$/iu;
/** Matches what people and programs write for a missing value, without brackets around it. */
const missingValue =
  /^[(<[]?(?:n[/.]?a\.?|none|null|nil|nan|\\n|undefined|blank|empty|tb[acd]|todo|unknown|unassigned|not (?:set|assigned|available))[)>\]]?$/i;
const noHypervisor = /^(?:bare[ -]?metal|physical|物理机|裸金属)$/i;

/** The name of the location in a cell. Empty if the cell says that there is none, as `—` does. The region `NA` is North America. */
export function locationInCell(field: (typeof placeFields)[number], cell = ''): string {
  if (field === 'region' && cell === 'NA') return cell;
  const isNone = [noPlace, spreadsheetError, missingValue].some((form) => form.test(cell));
  return isNone || (field === 'hypervisor' && isBareMetalCell(cell)) ? '' : cell;
}

/** Whether a hypervisor cell says “bare metal” or similar. False for an empty cell. */
export function isBareMetalCell(cell = ''): boolean {
  return noHypervisor.test(cell);
}

/** Matches the name of a NAS or SAN. */
export const storageDevice = /nas(?![a-z])|nfs|netapp|synology|filer|\bsan(?![a-z])/i;

/**
 * Matches generic names of local storage, such as `local-lvm`, but not `local-esx01`, which hosts
 * can share.
 */
export const localDisk = /^(?:local|本地)(?:[ _-]?(?:lvm|zfs|ssd|disks?|.?盘))?$/i;

const sumWords = new Set(['total', 'totals', 'sum', 'subtotal', '合计', '总计', '小计', '总数']);

/** Whether a cell is a word such as “Total”. */
export function isTotalLabel(text: string): boolean {
  return sumWords.has(plainWord(text));
}

export type RolesReading =
  | { readonly ok: true; readonly roles: readonly RowRole[] }
  /** The unknown word. */
  | { readonly ok: false; readonly word: string };

const brackets = /\([^()]*\)/g;

/** Redundant additions to a role, as in `Load balancer (HAProxy)` or `etcd server`. */
const besides =
  /\([^()]*\)|\b(?:nodes?|servers?|hosts?|machines?|vms?)\s*$|(?:节点|服务器|主机)$/giu;

/**
 * For each role, the extra words that may accompany it, as in “GPU worker”. “Backup” may not
 * accompany “node”, because a backup node is not a worker.
 */
const fillers: readonly (readonly [RowRole, RegExp])[] = [
  ['control-plane', /^$/],
  ['worker', /^(?:gpu|infra|ingress|storage|compute|app|general|windows|linux)$/],
  ['etcd', /^(?:stacked|embedded|witness|arbiter|tiebreaker|仲裁)$/],
  ['load-balancer', /^(?:api|primary|secondary|backup|standby|active)$/],
  ['vip', /^(?:api|apiserver|keepalived|master|control|plane|ha|高可用)$/],
];

/** The role in `K8s master 2`, `Master01节点` or `API VIP`. */
function roleInPhrase(phrase: string): RowRole | undefined {
  const text = phrase.replace(brackets, ' ').toLowerCase();
  const words = text
    // k3s and RKE2 call their masters servers.
    .replace(/(?:k3s|rke2)[ _-]?server/, 'master')
    .replace(/k[038]s|rke2|kubernetes|\bx ?\d/g, ' ')
    .replace(/节点|高可用/g, ' $& ')
    .match(/[a-z]+|[^\P{L}a-z]+/gu);
  return fillers.find(([role, filler]) => {
    const rest = (words ?? []).filter((word) => !filler.test(word)).join(' ');
    return [rest, rest.replace(besides, '')].some((each) => roleOfWord(each) === role);
  })?.[0];
}

/** Splits a cell such as `master + etcd` into its parts. Brackets stay whole. */
export const partsOfRoleCell = (text: string): string[] =>
  text
    .replace(brackets, (inner) => inner.replace(/[,;+/|&、]|\band\b/g, ' '))
    .split(/[,;+/|&、\n]|\s(?:and|和|与)\s/);

/** The roles in a cell such as `master + etcd`. Empty for an empty cell. */
export const readRoles = memoizeByText((given): RolesReading => {
  const text = given.normalize('NFKC');
  const found = new Set<RowRole>();
  let program: string | undefined;
  for (const part of partsOfRoleCell(text)) {
    const word = plainWord(part);
    if (word === '') continue;
    const role =
      roleOfWord(word) ??
      (deviceWords.test(part.toLowerCase()) ? 'external-lb' : undefined) ??
      (cloudOfBalancer(part) && 'cloud-lb') ??
      roleOfWord(part.trim().replace(besides, '')) ??
      roleInPhrase(part);
    if (role !== undefined) found.add(role);
    else if (programOf(part) === undefined) return { ok: false, word: part.trim() };
    else program = part.trim();
  }
  if (!found.has('control-plane') && programsIn(text).has('kubelet')) found.add('worker');
  // Rejects a cell that has only a program such as Docker and no role.
  if (found.size === 0 && program !== undefined) return { ok: false, word: program };
  return { ok: true, roles: [...found] };
});

/** Like `readRoles`, but empty for a cell with an unknown word. */
export function knownRolesIn(cell = ''): readonly RowRole[] {
  const read = readRoles(cell);
  return read.ok ? read.roles : [];
}

/** Whether `text` names only roles, such as `Master + etcd`, and no host, such as `master-1`. */
export const isBareRole = (text: string): boolean => !/\d(?!s)/i.test(text) && readRoles(text).ok;
