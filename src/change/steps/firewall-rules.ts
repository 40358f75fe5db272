import { stepCommands, stepText, byHand } from '../../bundle/shell/step.ts';
import { message } from '../../design/model/message.ts';
import type { SiteHost } from '../../design/site/site.ts';
import { onAll, onHost } from '../../bundle/shell/remote.ts';
import type { PlanDraft } from '../draft.ts';

/** The roles whose rules the bundle loads, each in a table of its own. */
type GuardedRole = 'master' | 'etcd';

const tableOf = (role: GuardedRole | 'lb'): string => `k8s_ha_${role}`;

const unit = 'k8s-ha-firewall.service';

/** Adding the table first makes this work without it, too. */
const deleteTable = (role: GuardedRole | 'lb'): string =>
  `add table inet ${tableOf(role)}; delete table inet ${tableOf(role)}`;

export function hasHostFirewall({ goal }: PlanDraft): boolean {
  return goal.network.hostFirewall !== false;
}

/** Lets other hosts reach etcd on a host until its rules are loaded again. */
export function allowEtcdAccess(
  at: SiteHost,
  role: GuardedRole,
  set: 'masters' | 'etcd_members',
  others: readonly SiteHost[],
): string {
  const family = others.some(({ address }) => address?.includes(':')) ? '6' : '4';
  const addresses = others.flatMap(({ address }) => address ?? []).join(', ');
  return onHost(at, `nft add element inet ${tableOf(role)} ${set}${family} "{ ${addresses} }"`);
}

/**
 * Returns the command that removes the rules of a role that a host gives up for another one. They
 * would still block etcd for everybody who is not in them. The next files load those of its new role.
 */
export function dropRules(draft: PlanDraft, at: SiteHost, role: GuardedRole): string[] {
  const stays = draft.goal.components.some(({ host }) => host === at.host.id);
  if (!stays || !hasHostFirewall(draft)) return [];
  return [onHost(at, `nft "${deleteTable(role)}"; systemctl disable ${unit}`)];
}

/**
 * Unloads the rules of hosts that have them, if the target design has none. install.sh removes
 * nothing, and the old rules would block new hosts.
 */
export function removeFirewall(draft: PlanDraft): void {
  const hosts = draft.site.hosts.filter(
    (at) =>
      (at.loadBalancer ?? at.controlPlane ?? at.etcd) !== undefined && !draft.isDead(at.host.id),
  );
  if (hasHostFirewall(draft) || hosts.length === 0) return;
  const tables = (['lb', 'master', 'etcd'] as const).map(deleteTable).join('; ');
  const withRules = (remote: string) =>
    stepCommands(onAll(hosts, `if [ -e /etc/systemd/system/${unit} ]; then ${remote}; fi`));
  draft.add({
    kind: 'remove-firewall',
    title: message({ en: 'Remove the firewall rules' }),
    hosts: hosts.map(({ host }) => host.id),
    run: [
      byHand({ en: 'Protect etcd (ports 2379 and 2380) in another way first.' }),
      withRules(`systemctl disable --now ${unit} && nft "${tables}"`),
    ],
    check: [
      stepText({ en: 'No host has a table of these rules.' }),
      withRules('tables=$(nft list tables) && ! echo "$tables" | grep k8s_ha_'),
    ],
    undo: [withRules(`systemctl enable --now ${unit}`)],
  });
}
