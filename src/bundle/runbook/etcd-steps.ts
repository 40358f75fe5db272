import { quorumSize } from '../../design/graph/quorum.ts';
import { votersOf } from '../../design/graph/topology-index.ts';
import {
  shellVariableHost,
  onSurvivingHosts,
  shellVariablesBlock,
  onHostsInTurn,
  onLostHosts,
  failWithMessage,
} from '../procedures/lost-host.ts';
import { waitForApiEndpoint } from '../procedures/restart.ts';
import {
  distributeSnapshot,
  chosenSnapshot,
  restoreExternalEtcd,
  restoreStackedEtcd,
  stopAllApiServers,
  memberIsHealthy,
  isRestored,
  type OnHosts,
} from '../procedures/restore-etcd.ts';
import { etcdctlOf, withEtcdctl } from '../shell/etcd-members.ts';
import {
  curlCheck,
  forgetSshHostKey,
  installOnHostCommands,
  kubectl,
  onHost,
  retryCommand,
  onAll,
} from '../shell/remote.ts';
import type { SiteHost } from '../../design/site/site.ts';
import type { BundleFile, ExportContext } from '../exporter.ts';
import { clusterEtcd } from '../kubernetes/etcd-access.ts';
import { stepCommands, stepText, type StepItem } from '../shell/step.ts';
import { chapters } from './chapters.ts';
import { keyForRestoreItems } from './encryption-steps.ts';
import { replaceMasterStep, reissueEtcdCertItems } from './replace-steps.ts';
import { hostsOfMainEtcd, runningEtcdMemberOn } from './main-etcd.ts';
import type { MakeStep } from './step.ts';
import { etcdFolderOf } from '../shell/etcd-folder.ts';

/**
 * Prints a member's applied raft index. It reads the metrics, because a member without a leader
 * does not answer etcdctl.
 */
const raftIndex =
  'curl -fsS -m 5 http://localhost:2381/metrics | awk "/^etcd_server_proposals_applied_total/ { printf \\"%.0f\\\\n\\", \\$2 }"';

/** How to get the quorum back, and what to do if too many members are lost. */
export const quorumLostStep: MakeStep = (context, written) => {
  const { placement, cluster } = clusterEtcd(context);
  const hosts = hostsOfMainEtcd(context);
  // Without an etcd cluster in the design, counts one voter per master, as kubeadm creates them.
  const voters = cluster === undefined ? hosts.length : votersOf(context.index, cluster).length;
  const [last] = hosts.slice(-1);
  if (voters < 2 || hosts.length < 2 || last === undefined) return undefined;
  const quorum = quorumSize(voters);
  const stacked = placement === 'stacked';
  const lost = hosts.slice(0, voters - quorum + 1).map(({ name }) => name);
  const through = shellVariableHost('through', last);
  const onSurvivors: OnHosts = (line) => onSurvivingHosts(hosts, line);
  const masters = context.site.controlPlanes;
  const port = context.index.topology.cluster.apiServerPort;
  const waitFor = (remote: string) => (at: SiteHost) => retryCommand(onHost(at, remote));
  return {
    title: chapters.quorumLost,
    when: { en: 'a majority of etcd members are down' },
    run: [
      stepText(
        {
          en: 'Workloads keep running. etcd accepts writes again as soon as {quorum} of its {voters} members are up and can reach each other. Bring the hosts and the network back up. If a host is up but its member does not start, run `{restart}` on that host. Do not remove members or restore a snapshot.',
        },
        { quorum, voters, restart: `systemctl restart ${stacked ? 'kubelet' : 'etcd'}` },
      ),
      stepText(
        {
          en: '**Continue only if fewer than {quorum} members can be recovered.** The following commands build a new cluster from the remaining data. Keep the lost hosts powered off. If one of them came back, it would serve stale data.',
        },
        { quorum },
      ),
      stepText({
        en: 'Enter the names of all lost hosts and one surviving member. Run all the following blocks in the same shell:',
      }),
      shellVariablesBlock({ lost: lost.join(' '), through: last.name }),
      stepText({
        en: 'The surviving members may not all have the same data. This block prints each member’s Raft index. The member with the highest index has the newest data. The block fails if etcd is healthy, or if you entered a different member as `through`:',
      }),
      stepCommands(
        `left=$( ${onSurvivors(() => 'printf "%s " "$host"')} )`,
        `indexes=$( ${onSurvivors((at) => `echo "$(${onHost(at, raftIndex)}) $host"`)} )`,
        'echo "$indexes"',
        `{ echo "$indexes" | grep -qxF "$(echo "$indexes" | sort -n | tail -n 1 | cut -d' ' -f1) $through" || ${failWithMessage('set through to the host with the highest number')}; }`,
        `if ${onHost(through, memberIsHealthy)} 2>/dev/null; then ${failWithMessage('etcd has its quorum: restore nothing')}; fi`,
      ),
      stepText(
        {
          en: 'Copy that member’s database. Any writes that it had not yet received are lost, even acknowledged ones. If no member survived, copy the newest snapshot from your backup to `{file}` instead.',
        },
        { file: chosenSnapshot },
      ),
      stepCommands(
        distributeSnapshot(
          through,
          `${etcdFolderOf(through, stacked)}/member/snap/db`,
          onSurvivors,
        ),
      ),
      ...keyForRestoreItems(context),
      ...(stacked
        ? stackedRecoveryItems(onSurvivors)
        : externalRecoveryItems(context, written, through)),
    ],
    check: [
      stepText({ en: 'etcd is healthy, and the API server on every remaining master is ready.' }),
      stepCommands(
        onHost(through, isRestored(etcdFolderOf(through, stacked))),
        stacked
          ? onSurvivors(waitFor(memberIsHealthy))
          : retryCommand(onAll(hosts, memberIsHealthy)),
        onSurvivingHosts(masters, waitFor(curlCheck(`https://localhost:${port}/readyz`))),
        onSurvivingHosts(masters, waitForApiEndpoint),
      ),
    ],
    undo: [
      stepText(
        {
          en: 'A restore does not delete the previous etcd data, so you can roll back. {restore} explains how.',
        },
        { restore: chapters.restore },
      ),
    ],
  };
};

/** Deletes the nodes in `$lost`, whose pods would otherwise block the rollout of CoreDNS. */
function deleteLostNodesItems(masters: OnHosts): StepItem[] {
  const deleteNodes = `${kubectl} delete node --ignore-not-found $lost`;
  return [
    stepText({
      en: 'Delete the Node objects of the lost hosts that you entered. Otherwise it takes five minutes or more to reschedule their pods, such as CoreDNS:',
    }),
    stepCommands(`[ -z "$lost" ] || ${masters((at) => retryCommand(onHost(at, deleteNodes)))}`),
  ];
}

function stackedRecoveryItems(remaining: OnHosts): StepItem[] {
  return [
    stepText({
      en: 'Restore the database on the remaining masters. The commands check each master first, and do not stop anything unless all of them are ready:',
    }),
    restoreStackedEtcd(remaining, '$left'),
    ...deleteLostNodesItems(remaining),
    stepText(
      { en: 'Finally, replace each lost master: {replace}.' },
      { replace: chapters.replaceMaster },
    ),
  ];
}

function externalRecoveryItems(
  context: ExportContext,
  written: readonly BundleFile[],
  through: SiteHost,
): StepItem[] {
  const { controlPlanes } = context.site;
  const hosts = hostsOfMainEtcd(context);
  const onMembers: OnHosts = (line) => onHostsInTurn(hosts, line);
  const masters: OnHosts | undefined =
    controlPlanes.length === 0 ? undefined : (line) => onSurvivingHosts(controlPlanes, line);
  return [
    ...(masters === undefined
      ? []
      : [
          stepText({
            en: 'Stop every kube-apiserver. Otherwise the new etcd members could form an empty cluster of their own. The API would then list no pods, so the kubelets would stop all of them.',
          }),
          stepCommands(...stopAllApiServers(masters)),
        ]),
    ...reissueEtcdCertItems(context, through),
    stepText({
      en: 'Set up new hosts with the names and addresses of the lost members. They will have new SSH host keys, so these commands first remove the old keys from this machine:',
    }),
    stepCommands(
      onLostHosts(hosts, (at) =>
        [`{ ${forgetSshHostKey(at)}; }`, ...installOnHostCommands(at)].join(' && '),
      ),
    ),
    stepText({
      en: 'Copy the database to all members, and restore it. The commands check every host first, and do not stop anything unless all of them are ready:',
    }),
    stepCommands(distributeSnapshot(through, chosenSnapshot, onMembers)),
    restoreExternalEtcd(onMembers, masters),
    ...(masters === undefined ? [] : deleteLostNodesItems(masters)),
    ...(replaceMasterStep(context, written) === undefined
      ? []
      : [
          stepText(
            { en: 'If masters are lost too, replace them now: {replace}.' },
            { replace: chapters.replaceMaster },
          ),
        ]),
  ];
}

/** How to make space in a database that has reached its limit, so that etcd takes writes again. */
export const etcdFullStep: MakeStep = (context) => {
  const hosts = hostsOfMainEtcd(context);
  const [first] = hosts;
  if (first === undefined) return undefined;
  const through = runningEtcdMemberOn(context, shellVariableHost('through', first));
  // Each member is asked on its own host. With `--cluster`, etcdctl waits minutes for a failed one.
  const defragment = (at: SiteHost): string =>
    onHost(at, `${etcdctlOf(runningEtcdMemberOn(context, at))} --command-timeout=10m defrag`);
  return {
    title: chapters.etcdFull,
    when: { en: 'objects can be read, but not changed (“database space exceeded”)' },
    run: [
      stepText({
        en: 'The database has reached its size limit, so etcd rejects all writes. Enter the host names of any members that are down, and of one running member. Run all the following blocks in the same shell:',
      }),
      shellVariablesBlock({ lost: '', through: first.name }),
      stepText({
        en: 'Compact the database to delete old revisions of all objects, then defragment one member at a time to free the space. Each member stops responding for a few seconds. After that, etcd accepts writes again.',
      }),
      withEtcdctl(
        through,
        `revision=$(etcd_ctl endpoint status -w json | grep -Eo '"revision":[0-9]+' | head -n 1 | cut -d: -f2)`,
        // `grep compacted` also accepts the error “has been compacted”, so that the command can be
        // repeated.
        'etcd_ctl --command-timeout=10m compact --physical "$revision" 2>&1 | grep compacted',
        onSurvivingHosts(hosts, defragment),
        'etcd_ctl alarm disarm',
      ),
      stepText({
        en: 'Find out what is filling the database, or this will happen again. This command lists the resource types with the most objects:',
      }),
      withEtcdctl(
        through,
        'etcd_ctl get /registry --prefix --keys-only | cut -d/ -f3 | grep . | sort | uniq -c | sort -n | tail',
      ),
      stepText(
        {
          en: 'Delete any objects that you do not need. If the cluster needs all of them, raise “{quota}” in the design and let Quorate plan the change.',
        },
        { quota: { en: 'Database quota' } },
      ),
    ],
    check: [
      stepText({ en: 'etcd accepts a write, and no member has an alarm.' }),
      withEtcdctl(
        through,
        'etcd_ctl put quorate works',
        'etcd_ctl del quorate',
        onSurvivingHosts(hosts, (at) => onHost(at, memberIsHealthy)),
      ),
    ],
    undo: [stepText({ en: 'Not needed. Only old revisions of the objects were deleted.' })],
  };
};
