import type { ListRow } from '../../../design/commands/table/list-row.ts';
import { deniesProgram } from '../../../design/commands/table/programs.ts';
import {
  knownRolesIn,
  partsOfRoleCell,
  readRoles,
  type RowRole,
} from '../../../design/commands/table/words.ts';
import { componentKinds } from '../../../design/model/topology.ts';
import { roleWordPattern } from '../../../design/model/wording/role-words.ts';
import { guessAddressUse } from '../account/mentions.ts';
import { isNonClusterRole, roleOfName } from '../text/role-of-name.ts';

/** The roles in a cell such as `Master 2`. A bastion is a plain host. Undefined for an unknown word. */
export function rolesInCell(cell: string): readonly RowRole[] | undefined {
  const read = readRoles(cell.replace(/[ #-]{1,2}\d{1,3}$/, ''));
  if (read.ok) return read.roles;
  return isNonClusterRole(cell) ? ['host'] : undefined;
}

/** Adds the roles that the parts of `cell` state to `guessed`, so `master, etcd, ntp` keeps its etcd. */
export function withStatedRoles(guessed: readonly RowRole[], cell: string): readonly RowRole[] {
  const all = [...new Set([...guessed, ...partsOfRoleCell(cell).flatMap(knownRolesIn)])];
  return all.every((role) => componentKinds.some((kind) => kind === role)) ? all : guessed;
}

/**
 * Whether the role cell may mean a master or an etcd member that the row's `roles` lack.
 * @param listsEtcd whether any row has the role etcd. If none has, Quorate asks where etcd runs.
 */
export function mayHideRole(
  { cells: { role: cell = '' }, roles }: ListRow,
  listsEtcd: boolean,
): boolean {
  // A row with the role `vip` becomes no host, whatever other roles it has.
  const kept = roles.includes('vip') ? [] : roles;
  const isMaster = kept.includes('control-plane');
  const lacksEtcd = !kept.includes('etcd') && (listsEtcd || !isMaster);
  // A part that begins with another program, such as `MySQL master`, is about that program.
  const parts = partsOfRoleCell(cell).filter((part) => !isNonClusterRole(wordsOf(part)[0] ?? ''));
  const nodeParts = parts.filter((part) => !isAboutBalancer(part));
  const namesMaster =
    nodeParts.some((part) => mentionsRole(part, 'control-plane')) || parts.some(hasMasterInPhrase);
  // In `Server+Agent`, the server can be a master of k3s.
  const hasServer = roles.length > 1 && parts.some((part) => /^server$/i.test(part.trim()));
  return (
    (!isMaster && (hasServer || namesMaster)) ||
    (lacksEtcd && parts.some((part) => mentionsRole(part, 'etcd') && !deniesProgram(part))) ||
    ((!isMaster || lacksEtcd) &&
      kept.length > 0 &&
      !readRoles(cell).ok &&
      nodeParts.some(isUnknownRole))
  );
}

const wordsOf = (part: string): string[] => part.match(/[\p{L}\p{N}]+/gu) ?? [];

/** Whether `part` is like `master VIP` or `HAProxy (master)`, where the word “master” is no role. */
function isAboutBalancer(part: string): boolean {
  const [role = roleOfName(wordsOf(part)[0] ?? '')] = knownRolesIn(part);
  return /vip$|-lb$|^load-balancer$/.test(role ?? '');
}

/** Whether `part` mentions a master and has an unknown word, like “also” in `HAProxy (also master)`. */
function hasMasterInPhrase(part: string): boolean {
  const unread = readRoles(part).ok ? (/\(([^()]*)/.exec(part)?.[1] ?? '') : part;
  const hasUnknownWord = !readRoles(unread).ok && wordsOf(unread).some((word) => !roleOfName(word));
  // The API server and its port only say where a load balancer forwards to.
  return hasUnknownWord && mentionsRole(unread.replace(/api ?server|6443/gi, ''), 'control-plane');
}

function mentionsRole(part: string, role: 'control-plane' | 'etcd'): boolean {
  return (
    roleWordPattern(role, 'short').test(part.toLowerCase()) ||
    (!rolesInCell(part) && roleOfName(part) === role) ||
    // Finds `control`, but not the `controller` in `worker (ingress controller)`.
    wordsOf(part).some((word) => !roleOfName(word) && guessAddressUse(word) === role)
  );
}

/** Whether `part` is like `Mgmt` or `Quorum node`. A `batch worker` is surely a worker. */
const isUnknownRole = (part: string): boolean =>
  !rolesInCell(part) &&
  !componentKinds.some((role) => roleWordPattern(role).test(part.toLowerCase()));
