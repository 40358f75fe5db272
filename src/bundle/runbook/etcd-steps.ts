import { quorumSize, votersOf } from '../../design/graph/topology-index.ts';
import {
  askLocalEtcd,
  askOnce,
  forgetKey,
  installOn,
  onEach,
  onHost,
  stackedEtcdctl,
  untilHealthy,
} from '../shell/remote.ts';
import type { SiteHost } from '../../design/site/site.ts';
import type { BundleFile, ExportContext } from '../exporter.ts';
import { clusterEtcd } from '../kubernetes/etcd-access.ts';
import { commands, say, type StepItem } from '../shell/step.ts';
import { chapters } from './chapters.ts';
import { bringBackKeys, replaceMasterStep } from './replace-steps.ts';
import {
  chooseSnapshot,
  chosenSnapshot,
  externalHosts,
  installEtcdutl,
  restoreExternal,
  restoreStacked,
  withoutApiServers,
} from './restore-step.ts';
import type { MakeStep } from './step.ts';

/** Shows how far a member has got, also if it has no leader and answers no etcdctl. */
const raftIndex =
  'hostname; curl -fsS -m 5 http://localhost:2381/metrics | awk "/^etcd_server_proposals_applied_total/ { printf \\"%.0f\\\\n\\", \\$2 }"';

/** How to get the quorum back, and what to do if too many members are lost. */
export const quorumLostStep: MakeStep = (context, written) => {
  const { placement, cluster } = clusterEtcd(context);
  const hosts = memberHosts(context);
  // kubeadm creates a member on each master if the design has none.
  const voters = cluster === undefined ? hosts.length : votersOf(context.index, cluster).length;
  if (voters < 2 || hosts.length < 2) return undefined;
  const quorum = quorumSize(voters);
  const stacked = placement === 'stacked';
  const left = hosts.slice(0, quorum - 1);
  const lost = hosts.slice(quorum - 1);
  return {
    title: chapters.quorumLost,
    when: { en: 'most etcd members are down' },
    run: [
      say(
        {
          en: 'Workloads keep running. etcd accepts writes again as soon as {quorum} of its {voters} members are up and can reach each other. Bring the hosts and the network back. Do not remove members or restore a snapshot.',
        },
        { quorum, voters },
      ),
      commands(
        onEach(hosts, stacked ? 'systemctl restart kubelet' : 'systemctl start --no-block etcd'),
      ),
      say(
        {
          en: '**Only if fewer than {quorum} members can be recovered:** make a new cluster from the data that is left. In these commands, {left} {leftCount|remains|remain}, and {lost} {lostCount|is|are} lost. Replace the names and addresses with yours.',
        },
        {
          quorum,
          left: names(left),
          leftCount: left.length,
          lost: names(lost),
          lostCount: lost.length,
        },
      ),
      say({
        en: 'Keep the lost hosts switched off. If one of them returned, it would serve old data.',
      }),
      ...newestData(left),
      ...(stacked
        ? onRemainingMasters(context, left)
        : onNewMembers(context, written, hosts, lost)),
    ],
    check: [commands(onEach(stacked ? left : hosts, `hostname; ${untilHealthy(health)}`))],
    undo: [
      say(
        {
          en: 'A restore keeps the previous data next to the new data. {restore} explains how to go back.',
        },
        { restore: chapters.restore },
      ),
    ],
  };
};

const health = 'http://localhost:2381/health';

/** The hosts of the etcd that the masters use. */
function memberHosts(context: ExportContext): readonly SiteHost[] {
  const { placement } = clusterEtcd(context);
  return placement === 'stacked' ? context.site.controlPlanes : externalHosts(context);
}

function names(hosts: readonly SiteHost[]): string[] {
  return hosts.map(({ name }) => name);
}

/** Finds the member that has the most, and copies its database. */
function newestData(left: readonly SiteHost[]): StepItem[] {
  const [first] = left;
  if (first === undefined) return [];
  return [
    say({
      en: 'The remaining members can differ. The one with the highest number (its raft index) has the newest data:',
    }),
    commands(onEach(left, raftIndex)),
    say(
      {
        en: 'Copy the database of that member, here {name}. Writes that it had not received yet are lost, also confirmed ones. If no member is left, copy the newest snapshot from your backup to `/var/backups/etcd/restore.db` instead.',
      },
      { name: first.name },
    ),
    chooseSnapshot(first, '/var/lib/etcd/member/snap/db', left),
  ];
}

function onRemainingMasters(context: ExportContext, left: readonly SiteHost[]): StepItem[] {
  return [
    say({ en: 'The restore needs `etcdutl`. This installs it where it is missing:' }),
    commands(onEach(left, `command -v etcdutl || { ${installEtcdutl(context)}; }`)),
    say({
      en: 'Restore it on the remaining masters. The commands first ask each of them, and stop nothing if one is not ready:',
    }),
    restoreStacked(left, names(left)),
    say({ en: 'Then replace each lost master: {replace}.' }, { replace: chapters.replaceMaster }),
  ];
}

function onNewMembers(
  context: ExportContext,
  written: readonly BundleFile[],
  hosts: readonly SiteHost[],
  lost: readonly SiteHost[],
): StepItem[] {
  const { site } = context;
  const [first] = hosts;
  if (first === undefined) return [];
  return [
    ...(site.controlPlanes.length === 0
      ? []
      : [
          say({
            en: 'Stop every kube-apiserver. Otherwise the new members, which are still empty, could become the cluster, and the kubelets would stop all pods.',
          }),
          ...(replaceMasterStep(context, written) === undefined
            ? []
            : [
                say(
                  {
                    en: 'If masters are lost too, delete their addresses from all of these commands, because each command ends at a host that does not respond. Replace them at the end: {replace}.',
                  },
                  { replace: chapters.replaceMaster },
                ),
              ]),
          commands(...withoutApiServers(site.controlPlanes)),
        ]),
    say(
      {
        en: 'Then set up new hosts with the names and addresses of the lost ones, and put the etcd programs on them, as in {externalEtcd}. Their ssh keys are new:',
      },
      { externalEtcd: chapters.externalEtcd },
    ),
    commands(lost.map(forgetKey).join('; ')),
    bringBackKeys,
    commands('sh pki/gen-certs.sh', ...lost.flatMap((at) => installOn(at))),
    say({
      en: 'Copy the database to all members, and restore it. The commands first ask every host, and stop nothing if one is not ready:',
    }),
    chooseSnapshot(first, chosenSnapshot, hosts),
    restoreExternal(hosts, site.controlPlanes),
  ];
}

/** How to make space in a database that has reached its limit, so that etcd takes writes again. */
export const etcdFullStep: MakeStep = (context) => {
  const hosts = memberHosts(context);
  const [first] = hosts;
  if (first === undefined) return undefined;
  // Each member is asked on its own host. With `--cluster`, etcdctl waits minutes for a failed one.
  const etcdctl =
    clusterEtcd(context).placement === 'stacked'
      ? `etcdctl() { ${stackedEtcdctl(first)} "$@"; }`
      : `${askLocalEtcd}; etcdctl() { /usr/local/bin/etcdctl "$@"; }`;
  return {
    title: chapters.etcdFull,
    when: { en: 'objects can be read, but not changed (“database space exceeded”)' },
    run: [
      say({
        en: 'The database has reached its size limit, so etcd rejects all writes. First delete the old versions of all objects. The error “required revision has been compacted” means that they are deleted already.',
      }),
      commands(
        onHost(
          first,
          `${etcdctl}; revision=$(etcdctl endpoint status -w json | grep -Eo "revision.:[0-9]+" | head -n 1 | cut -d: -f2) && etcdctl compact "$revision"`,
        ),
      ),
      say({
        en: 'Then free their space on one member after the other. Each does not respond while it does this, for some seconds. If a member is down, go on.',
      }),
      commands(onEach(hosts, `hostname; ${etcdctl}; etcdctl --command-timeout=10m defrag`)),
      say({ en: 'Then let etcd accept writes again:' }),
      commands(onHost(first, `${etcdctl}; etcdctl alarm disarm`)),
      say({
        en: 'Find out what fills the database, or this happens again. These are the kinds with the most objects:',
      }),
      commands(
        onHost(
          first,
          `${etcdctl}; etcdctl get /registry --prefix --keys-only | cut -d/ -f3 | grep . | sort | uniq -c | sort -n | tail`,
        ),
      ),
      say(
        {
          en: 'Delete what is not needed. If the cluster needs all of it, raise “{quota}” in the design, and let Quorate plan the change.',
        },
        { quota: { en: 'Database quota' } },
      ),
    ],
    check: [commands(onEach(hosts, `hostname; ${askOnce(health)}`))],
    undo: [say({ en: 'Not needed. Only old versions of the objects were deleted.' })],
  };
};
