import { etcdInstallScript } from '../../../bundle/etcd/programs.ts';
import { etcdctlOf, withEtcdctl, type RunningMember } from '../../../bundle/shell/etcd-members.ts';
import { stepText } from '../../../bundle/shell/step.ts';
import { message } from '../../../design/model/message.ts';
import type { Topology } from '../../../design/model/topology.ts';
import { onHost } from '../../../bundle/shell/remote.ts';
import type { SiteHost } from '../../../design/site/site-host.ts';
import { command, sh } from '../../../format/shell.ts';
import type { PlanDraft } from '../../plan-draft.ts';
import { designForConfigFiles } from '../../designs/design-for-config-files.ts';
import {
  currentEtcdMembers,
  workingEtcdMember,
  etcdHealthWaitLine,
} from '../../cluster-state/etcd-members.ts';
import { resolveEtcdPatchVersion } from '../../../design/model/releases/etcd.ts';

/**
 * Upgrades external etcd by one version. kubeadm upgrades stacked etcd together with the masters.
 */
export function upgradeEtcd(draft: PlanDraft, release: string, after: Topology): void {
  const through = workingEtcdMember(draft);
  const members = currentEtcdMembers(draft);
  if (through === undefined) {
    draft.adoptUnplannedChanges(after);
    return;
  }
  const hosts = members.map(({ at }) => at);
  const healthy = etcdHealthWaitLine(draft);
  const version = resolveEtcdPatchVersion(release) ?? release;
  // Takes etcd-install.sh from the plan's folder, because hosts from an older installation may not
  // have it.
  const folder = draft.folderOf(designForConfigFiles(draft, after));
  const installAndRestart = (at: SiteHost): string[] => [
    `${onHost(at, command('sh', '-s', version))} <${sh(`${folder}${at.folder}${etcdInstallScript}`)}`,
    onHost(at, 'systemctl restart etcd'),
  ];
  const checkVersion = (member: RunningMember): string =>
    onHost(
      member.at,
      `${etcdctlOf(member)} endpoint status | ${command('grep', '-F', `, ${version},`)}`,
    );
  draft.add({
    kind: 'upgrade-etcd',
    title: message({ en: 'Upgrade etcd to {release}' }, { release }),
    hosts: hosts.map(({ host }) => host.id),
    after,
    away: members.map(({ id }) => [id]),
    noReturn: true,
    run: [
      stepText({
        en: 'Upgrade one member at a time, and wait each time until all are healthy again:',
      }),
      withEtcdctl(through, ...hosts.flatMap((at) => [healthy, ...installAndRestart(at)])),
    ],
    check: [
      stepText({ en: 'All members show the new version, and etcd is healthy.' }),
      withEtcdctl(through, ...members.map(checkVersion), healthy),
    ],
    undo: [
      stepText({
        en: 'While one member still runs the old version, you can put the old binaries back on the others. After that, only the snapshot brings the old version back.',
      }),
    ],
  });
}
