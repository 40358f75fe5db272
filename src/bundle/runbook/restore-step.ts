import { addressedMembers } from '../etcd/etcd.ts';
import { stackedMasters } from '../etcd/member-hosts.ts';
import { clusterEtcd } from '../kubernetes/etcd-access.ts';
import { hostInVariable, onEveryOne, setVariables } from '../procedures/lost-host.ts';
import { allApiServersReady, untilEndpointResponds } from '../procedures/restart.ts';
import {
  restoreExternal,
  restoreStacked,
  backupFolder,
  chooseSnapshot,
  isRestored,
  memberIsHealthy,
  type OnHosts,
} from '../procedures/restore-etcd.ts';
import { onAll, retryCommand } from '../shell/remote.ts';
import type { SiteHost, Site } from '../../design/site/site.ts';
import type { ExportContext } from '../exporter.ts';
import { stepCommands, stepText } from '../shell/step.ts';
import { chapters } from './chapters.ts';
import type { MakeStep } from './step.ts';

const previousData = '$(ls -d /var/lib/etcd/member.before-* | tail -n 1)/snap/db';

/** The external etcd that the masters use. Others, such as one for events, have other data. */
export function mainExternal(context: ExportContext): Site['externalClusters'][number] | undefined {
  const { externalClusters } = context.site;
  const { cluster } = clusterEtcd(context);
  return externalClusters.find((each) => each.cluster === cluster) ?? externalClusters[0];
}

/** The hosts of {@link mainExternal}. */
export function externalHosts(context: ExportContext): readonly SiteHost[] {
  const main = mainExternal(context);
  return main === undefined ? [] : addressedMembers(main).map(({ at }) => at);
}

/** An etcd restore for practice, before it is needed. */
export const restoreStep: MakeStep = (context, written) => {
  const masters = context.site.controlPlanes;
  const isExternal = clusterEtcd(context).placement === 'external' || masters.length === 0;
  const hosts = isExternal ? externalHosts(context) : stackedMasters(context, written);
  const [first] = hosts;
  if (first === undefined) return undefined;
  const through = hostInVariable('through', first);
  const onMembers: OnHosts = (line) => onEveryOne(hosts, line);
  const restoring = isExternal
    ? restoreExternal(
        onMembers,
        masters.length === 0 ? undefined : (line) => onEveryOne(masters, line),
      )
    : restoreStacked(onMembers);
  const newest = `\${snapshot:-$(ls -t ${backupFolder}/etcd-*.db | head -n 1)}`;
  return {
    title: chapters.restore,
    rehearsal: true,
    when: { en: 'Kubernetes objects were deleted by mistake' },
    run: [
      stepText({
        en: 'Do this in a maintenance window, while the cluster is healthy. The API does not respond for some minutes, and all changes since the snapshot are lost.',
      }),
      stepText({
        en: 'For a copy from your backup target, download it to `private/copy.db`, run `./on HOST --send private/copy.db`, and enter the path `copy.db`. Delete both files afterwards, because a snapshot has every Secret.',
      }),
      stepText({
        en: 'Enter the host that has the snapshot, and its path there. Without a path, the newest snapshot is restored. Type all blocks in this shell:',
      }),
      setVariables({ through: first.name, snapshot: '' }),
      stepText({ en: 'Copy it to the hosts of all members:' }),
      stepCommands(chooseSnapshot(through, newest, onMembers)),
      stepText({
        en: 'These commands first ask every host, and stop nothing if one of them is not ready. Then they stop every kube-apiserver, restore all members, and start everything again. If they end early, repair the cause and run all of them again.',
      }),
      restoring,
    ],
    check: [
      stepText({
        en: 'The API responds within two minutes and shows the state from the snapshot.',
      }),
      stepCommands(
        onAll(hosts, isRestored),
        retryCommand(onAll(hosts, memberIsHealthy)),
        ...(masters.length === 0
          ? []
          : [allApiServersReady(masters, context.index.topology.cluster.apiServerPort)]),
        ...masters.slice(0, 1).map(untilEndpointResponds),
      ),
    ],
    undo: [
      stepText({
        en: 'The script keeps the previous data next to the new data. Restore it like a snapshot. Never move the old folder back: its revisions are lower, so Kubernetes would stop reacting to changes.',
      }),
      stepCommands(chooseSnapshot(through, previousData, onMembers)),
      restoring,
    ],
  };
};
