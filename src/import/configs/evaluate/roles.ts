import type { ConfigRole } from '../text/role-of-name.ts';
import { roleOfName } from '../text/role-of-name.ts';
import type { InventoryHost } from '../tools/ansible-inventory.ts';
import { roleOfGroup } from '../tools/ansible.ts';
import type { PlayedFiles, PlayedText } from './host-files.ts';

/**
 * `ofMaster` matches commands that only a master runs, and `ofNode` commands that join any node.
 */
const ofMaster =
  /\bkubeadm +init(?! +phase)|\bkubeadm +join\b.*--(?:experimental-)?control-plane(?![\w-])|^systemctl start (?:kube-apiserver|rke2-server)\b|\bk3s +server\b|\bsh -s - server\b|--cluster-init\b/;
const ofNode =
  /\bkubeadm +join\b|\bk3s +agent\b|^systemctl start (?:rke2-agent|k3s-(?:agent|node))\b|\bK3S_URL=/;
/** Lines that only print or mention a command, and so give their host no role. */
const onlyPrints = /^\s*(?:#|echo\b)|--print-join-command|--dry-run/;

export interface PlayedRoles {
  readonly roles: readonly ConfigRole[];
  /** The task that makes the host a master, if there is one. */
  readonly installer: PlayedText | undefined;
  /** The task that may not run, if it is the only evidence for the host's role. */
  readonly doubt: PlayedText | undefined;
}

/**
 * Infers a host's roles from its groups, and otherwise from the simulated tasks.
 * @param namesMasters whether the inventory has a group of masters. If not, a group such as `nodes`
 * means all hosts
 */
export function inferHostRoles(
  { groups }: InventoryHost,
  played: PlayedFiles | undefined,
  namesMasters: boolean,
): PlayedRoles {
  const { files = new Map<string, PlayedText>(), commands = [] } = played ?? {};
  const commandsMatching = (pattern: RegExp): PlayedText[] =>
    commands.filter(({ text }) =>
      text
        .replaceAll('\\\n', ' ')
        .split('\n')
        .some((line) => pattern.test(line.slice(0, 2_000)) && !onlyPrints.test(line)),
    );
  const filesMatching = (pattern: RegExp, content: RegExp): PlayedText[] =>
    [...files].flatMap(([path, file]) =>
      pattern.test(path) && content.test(file.text) ? file : [],
    );
  const joins = commandsMatching(ofNode);
  const installs = [
    ...commandsMatching(ofMaster),
    ...filesMatching(/\/kube-apiserver\.(?:service|yaml|manifest)$/, /./),
    ...filesMatching(/\/k3s[\w-]*\.service$/, /\bk3s[\s\\]+server\b/),
    ...(joins.length > 0 ? filesMatching(/\.(?:ya?ml|conf)$/, /^controlPlane:/m) : []),
  ];
  const isTouched = [...files.keys(), ...commands.map(({ text }) => text)].some((text) =>
    /kube|k3s|rke2|etcd/.test(text),
  );
  const called = new Set(
    [...groups].flatMap((group) => {
      const isNegated = /(?<![a-z])(?:not?|non|without)(?![a-z])/i.test(group);
      const hint = isTouched && !isNegated ? roleOfName(group) : undefined;
      return roleOfGroup(group) ?? (hint === 'control-plane' || hint === 'worker' ? hint : []);
    }),
  );
  // A script with an `if` is uncertain, because it can do different things on masters and workers.
  const isCertainToRun = ({ isUnsure, text }: PlayedText): boolean =>
    !isUnsure && !/^[ \t]*if /m.test(text);
  const installer =
    installs.find(isCertainToRun) ?? (called.has('worker') ? undefined : installs[0]);
  const isWorker = [...groups].some((group) => roleOfGroup(group) === 'worker');
  if (namesMasters && isWorker && !called.has('control-plane'))
    return { roles: [...called], installer: undefined, doubt: installer };
  const nodes = [...joins, ...filesMatching(/\/(?:kubelet|k3s-(?:agent|node))\.service$/, /./)];
  const isMaster = called.has('control-plane') || installer !== undefined;
  const reason = isMaster ? installer : nodes[0];
  const role = isMaster ? 'control-plane' : 'worker';
  const isNew = reason !== undefined && !called.has(role) && (isMaster || called.size === 0);
  return {
    roles: isNew ? [...called, role] : [...called],
    installer,
    doubt: isNew && !isCertainToRun(reason) ? reason : undefined,
  };
}
