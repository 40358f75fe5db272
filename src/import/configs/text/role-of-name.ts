import { readRoles } from '../../../design/lists/words.ts';
import { createRoleFinder } from '../../../design/model/wording/role-words.ts';
import { isOfOtherProgram } from '../account/mentions.ts';
import type { HostFact } from '../facts.ts';

export type ConfigRole = HostFact['roles'][number];

const otherServices =
  / (?:bastion|jump|ansible|jenkins|mysql|redis|db|postgres|nfs|harbor|salt|puppet|metal ?lb|ingress) /;

const findRole = createRoleFinder('name', ' ', ' ');

/** The role that a name such as `k8s-master01` suggests. The domain does not count. */
export function roleOfName(name: string): ConfigRole | 'vip' | 'other' | undefined {
  const [short = ''] = name.split('.');
  const words = short
    .replace(/([a-z])([A-Z])/g, '$1 $2')
    .toLowerCase()
    .replace(/(?:k3s|k0s|rke2?)[-_]?servers?/, 'master')
    .replace(/k[038]s/g, ' ')
    .replace(/[^a-z]+/g, ' ');
  return otherServices.test(` ${words} `) ? 'other' : findRole(` ${words} `);
}

/** The role of a host in a list that has only its names. */
export function hostRoleOfName(...names: readonly string[]): ConfigRole | undefined {
  const role = names.map(roleOfName).find((each) => each !== undefined);
  // A name such as `k8s-lb` without a number gets no role, because it often names the VIP.
  if (role === 'load-balancer' && !/\d$/.test(names[0]?.split('.')[0] ?? '')) return undefined;
  return role === 'vip' || role === 'other' ? undefined : role;
}

/** Whether a role such as “bastion” or “MySQL master” is that of a host outside the cluster. */
export function isNonClusterRole(cell: string): boolean {
  const role = roleOfName(cell.toLowerCase());
  const isOther = role === 'other' || (role === undefined && isOfOtherProgram(cell));
  // False for “master, nfs”, which is also a master, and for “ingress VIP”, which is not a host.
  return (
    isOther && !/vip/i.test(cell) && !cell.split(/[,;+/&、]/).some((part) => readRoles(part).ok)
  );
}
