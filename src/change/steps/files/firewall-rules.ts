import { firewallUnit as unit, firewallUnitPath } from '../../../bundle/network/firewall.ts';
import { stepCommands, stepText, byHand } from '../../../bundle/shell/step.ts';
import { message } from '../../../design/model/message.ts';
import type { SiteHost } from '../../../design/site/site.ts';
import { onAll, onHost } from '../../../bundle/shell/remote.ts';
import { shortTopologyHash } from '../../../design/persistence/topology-hash.ts';
import { rollbackFolder } from '../../change-plan.ts';
import type { PlanDraft } from '../../plan-draft.ts';

/** Roles whose firewall rules protect etcd. Each has its own nftables table. */
type GuardedRole = 'master' | 'etcd';

const nftTableName = (role: GuardedRole | 'lb'): string => `k8s_ha_${role}`;

/** A host with only a copy of the config files may lack nft, and then has no table. */
const withoutNft = '! command -v nft >/dev/null';

/**
 * Adds the nftables table before deleting it, so that the command also succeeds if it does not
 * exist.
 */
const deleteNftTable = (role: GuardedRole | 'lb'): string =>
  `add table inet ${nftTableName(role)}; delete table inet ${nftTableName(role)}`;

export function hasHostFirewall({ goal }: PlanDraft): boolean {
  return goal.network.hostFirewall !== false;
}

/**
 * Returns a command that adds `others` to an nftables set on `at`, so that they reach its etcd. It
 * lasts until the rules are reloaded. A host without these rules needs nothing.
 */
export function allowEtcdAccess(
  at: SiteHost,
  role: GuardedRole,
  set: 'masters' | 'etcd_members',
  others: readonly SiteHost[],
): string {
  const family = others.some(({ address }) => address?.includes(':')) ? '6' : '4';
  const addresses = others.flatMap(({ address }) => address ?? []).join(', ');
  return onHost(
    at,
    `! nft list table inet ${nftTableName(role)} >/dev/null 2>&1 || nft add element inet ${nftTableName(role)} ${set}${family} "{ ${addresses} }"`,
  );
}

/**
 * Returns the command that removes the firewall rules of a host's old role, if the host stays in
 * another role. They would keep blocking etcd for unlisted hosts. The next install.sh loads the new
 * rules.
 */
export function removeRoleFirewall(draft: PlanDraft, at: SiteHost, role: GuardedRole): string[] {
  const stays = draft.goal.components.some(({ host }) => host === at.host.id);
  if (!stays || !hasHostFirewall(draft)) return [];
  return [
    onHost(
      at,
      `if [ -e ${firewallUnitPath} ]; then ${withoutNft} || nft "${deleteNftTable(role)}"; systemctl disable ${unit}; fi`,
    ),
  ];
}

/**
 * Plans a step that unloads the firewall rules if the target design turns them off. install.sh
 * would not remove them, and they would block new hosts.
 */
export function removeFirewall(draft: PlanDraft): void {
  const hosts = draft.site.hosts.filter(
    (at) =>
      (at.loadBalancer ?? at.controlPlane ?? at.etcd) !== undefined && !draft.isDead(at.host.id),
  );
  if (hasHostFirewall(draft) || hosts.length === 0) return;
  const tables = (['lb', 'master', 'etcd'] as const).map(deleteNftTable).join('; ');
  const runIfRulesExist = (remote: string) =>
    stepCommands(onAll(hosts, `if [ -e ${firewallUnitPath} ]; then ${remote}; fi`));
  // The verbs of systemctl that bring back the state before the step. A second attempt keeps them.
  const record = `${rollbackFolder}/${shortTopologyHash(draft.goal)}.firewall`;
  const save = `mkdir -p -m 700 ${rollbackFolder} && { ! systemctl is-enabled --quiet ${unit} || echo enable; ! systemctl is-active --quiet ${unit} || echo start; } >>${record}`;
  draft.add({
    kind: 'remove-firewall',
    title: message({ en: 'Remove the firewall rules' }),
    hosts: hosts.map(({ host }) => host.id),
    run: [
      byHand({ en: 'First protect etcd (ports 2379 and 2380) by other means.' }),
      runIfRulesExist(
        `${save} && systemctl disable --now ${unit} && { ${withoutNft} || nft "${tables}"; }`,
      ),
    ],
    check: [
      stepText({ en: 'The nftables tables for these rules are gone from every host.' }),
      runIfRulesExist(
        `${withoutNft} || { tables=$(nft list tables) && ! echo "$tables" | grep k8s_ha_; }`,
      ),
    ],
    undo: [
      runIfRulesExist(
        `for verb in $(cat ${record} 2>/dev/null); do systemctl $verb ${unit} || exit; done; rm -f ${record}`,
      ),
    ],
  });
}
