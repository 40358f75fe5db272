import { addressesInCell } from '../../../design/commands/series/cell-addresses.ts';
import { locationKindOfLabel } from '../../../design/lists/headings.ts';
import { isRemarkOnHosts } from '../../../design/lists/list-notes.ts';
import type { ListRow } from '../../../design/lists/list-row.ts';
import { programOf, rolesOfPrograms } from '../../../design/lists/programs.ts';
import {
  fieldOfHeader,
  knownRolesIn,
  partsOfRoleCell,
  plainWord,
  storageDevice,
} from '../../../design/lists/words.ts';
import { ipFamily } from '../../../design/model/network/ip.ts';
import { mayBeClusters, otherAddressHeads, type UnusedColumn } from './table-columns.ts';

/** Whole headers of columns that say nothing about the role, location or state of a host. */
const harmlessHeads = new RegExp(
  `^(?:${`
  (?:guest)?(?:os|operatingsystem|distro|distribution|kernel|image|firmware)(?:version|image|release|type|name)?
  containerruntime|runtime|arch|architecture|age|uptime|created
  vlan(?:id|s|name)?|subnet|subnetmask|netmask|mask|prefix|cidr|mtu|mac|macaddress|(?:default)?gateway|gw|dns|dnsservers?|ntp|domain
  (?:os|root|boot|system|data|etcd)?(?:disks?|ssd|hdd|nvme)(?:size|type|space)?(?:in)?(?:[gt](?:i?b)?)?|gpus?|cpumodel|sockets
  serial(?:no|number)?|sn|assettag|servicetag|model|vendor|manufacturer|instancetype|id|vmid|uuid|no|nr
  owner|team|contact|costcent(?:er|re)|(?:ssh)?(?:user|username|login|password)|credentials|sshport|sshkey
  序号|编号|操作系统|系统|系统版本|操作系统版本|内核|内核版本|[硬磁]盘(?:大小|容量|[gt]b)?|系统盘|数据盘|网关|掩码|子网掩码|型号|序列号|负责人|用户名?|密码`
    .trim()
    .replace(/\s+/g, '|')})$`,
);

/** Whether an unused column has a known form, so that ignoring it cannot change the verdict. */
export function isHarmlessColumn(column: UnusedColumn): boolean {
  const { head, cells } = column;
  const values = [...new Set(cells.map(({ cell }) => cell))];
  const areAll = (test: (value: string) => unknown): boolean => values.every(test);
  if (harmlessHeads.test(plainWord(head)))
    return (
      areAll(
        (each) => !storageDevice.test(each) && !locationKindOfLabel(each) && !isRemarkOnHosts(each),
      ) &&
      (/vlan|subnet|cidr|gateway/i.test(head) || !mayBeClusters(column))
    );
  return (
    areAll((each) => /^\d[\d.,]* ?[mgt]i?b$/i.test(each)) ||
    (/type|kind|类型/i.test(head) &&
      areAll((each) => /^(?:vm|qemu|lxc|virtual|physical|虚拟机|物理机)$/i.test(each))) ||
    (head === '#' && values.length === cells.length && areAll((each) => /^\d+$/.test(each))) ||
    // In `cp1 10.0.0.1 rack A`, the word “rack” is the header of the next cell.
    (values.length === 1 && fieldOfHeader(values[0]!) !== undefined && /^#\d/.test(head)) ||
    (otherAddressHeads.test(plainWord(head)) &&
      areAll((each) => addressesInCell(each).every(ipFamily))) ||
    cells.every(({ row, cell }) => isOwnName(row, cell) || listsOwnPrograms(row, cell))
  );
}

const isOwnName = ({ name }: ListRow, cell: string): boolean =>
  !cell.includes(' ') && plainWord(cell.split('.')[0]!) === plainWord(name.split('.')[0]!);

/** Whether a cell lists only roles that `row` has, and programs that imply no other role. */
function listsOwnPrograms({ roles }: ListRow, cell: string): boolean {
  const isOwn = (text: string): boolean => {
    const program = programOf(text);
    if (program && roles.includes('vip')) return true;
    const implied = program ? rolesOfPrograms(new Set([program])) : knownRolesIn(text);
    return Boolean(program ?? implied[0]) && implied.every((role) => roles.includes(role));
  };
  return partsOfRoleCell(cell.normalize('NFKC').replace(/[()]|<br ?\/?>/g, ','))
    .map((part) => part.trim())
    .every((part) => part === '' || isOwn(part) || part.split(/ +/).every(isOwn));
}
