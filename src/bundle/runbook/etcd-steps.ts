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
    when: { en: 'most etcd members are down' },
    run: [
      stepText(
        {
          en: 'Workloads keep running. etcd accepts writes again as soon as {quorum} of its {voters} members are up and can reach each other. Bring the hosts and the network back. If a member does not start on a host that runs, run `{restart}` there. Do not remove members or restore a snapshot.',
        },
        { quorum, voters, restart: `systemctl restart ${stacked ? 'kubelet' : 'etcd'}` },
      ),
      stepText(
        {
          en: '**Go on only if fewer than {quorum} members can be recovered.** The commands make a new cluster from the data that is left. Keep the lost hosts switched off. If one of them returned, it would serve old data.',
        },
        { quorum },
      ),
      stepText({
        en: 'Enter the names of all lost hosts and of a member that remains, and type all blocks in this shell:',
      }),
      shellVariablesBlock({ lost: lost.join(' '), through: last.name }),
      stepText({
        en: 'The remaining members can differ. This prints the raft index of each one. It fails if etcd works, or if `through` is not the one with the highest number, which has the newest data:',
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
          en: 'Copy the database of that member. Writes that it had not received yet are lost, also confirmed ones. If no member is left, copy the newest snapshot from your backup to `{file}` instead.',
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
      stepText({ en: 'etcd is healthy, and the API server of every remaining master is ready.' }),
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
          en: 'A restore keeps the previous data next to the new data. {restore} explains how to go back.',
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
      en: 'Delete the nodes of the lost hosts that you entered. Otherwise their pods, such as those of CoreDNS, start elsewhere only after five minutes or more:',
    }),
    stepCommands(`[ -z "$lost" ] || ${masters((at) => retryCommand(onHost(at, deleteNodes)))}`),
  ];
}

function stackedRecoveryItems(remaining: OnHosts): StepItem[] {
  return [
    stepText({
      en: 'Restore it on the remaining masters. The commands first ask each of them, and stop nothing if one is not ready:',
    }),
    restoreStackedEtcd(remaining, '$left'),
    ...deleteLostNodesItems(remaining),
    stepText(
      { en: 'Then replace each lost master: {replace}.' },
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
            en: 'Stop every kube-apiserver. Otherwise the new members, which are still empty, could become the cluster, and the kubelets would stop all pods.',
          }),
          stepCommands(...stopAllApiServers(masters)),
        ]),
    ...reissueEtcdCertItems(context, through),
    stepText({
      en: 'Then set up new hosts with the names and addresses of the lost members. Their ssh keys are new:',
    }),
    stepCommands(
      onLostHosts(hosts, (at) =>
        [`{ ${forgetSshHostKey(at)}; }`, ...installOnHostCommands(at)].join(' && '),
      ),
    ),
    stepText({
      en: 'Copy the database to all members, and restore it. The commands first ask every host, and stop nothing if one is not ready:',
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
        en: 'The database has reached its size limit, so etcd rejects all writes. Enter the hosts of members that are down, if any, and of one that works. Type all blocks in this shell:',
      }),
      shellVariablesBlock({ lost: '', through: first.name }),
      stepText({
        en: 'Delete the old versions of all objects, and free their space on one member after the other. Each member does not respond for some seconds. Then etcd accepts writes again.',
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
        en: 'Find out what fills the database, or this happens again. These are the kinds with the most objects:',
      }),
      withEtcdctl(
        through,
        'etcd_ctl get /registry --prefix --keys-only | cut -d/ -f3 | grep . | sort | uniq -c | sort -n | tail',
      ),
      stepText(
        {
          en: 'Delete what is not needed. If the cluster needs all of it, raise “{quota}” in the design, and let Quorate plan the change.',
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
    undo: [stepText({ en: 'Not needed. Only old versions of the objects were deleted.' })],
  };
};
