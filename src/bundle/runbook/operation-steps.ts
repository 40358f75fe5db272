import type { Localized } from '../../design/model/message.ts';
import { timerPath } from '../etcd/backup.ts';
import { addressedMembers } from '../etcd/etcd.ts';
import { hostFilesByPath } from '../files.ts';
import {
  restartApiServer,
  stoppedManifests,
  startMaster,
  waitForApiEndpoint,
} from '../procedures/restart.ts';
import { waitForAllNodesReady } from '../shell/nodes.ts';
import { onHost, waitForLocalApi, runOnHosts, onAll } from '../shell/remote.ts';
import { failureHint, stepCommands, stepText, stepReminder } from '../shell/step.ts';
import { backupNotes } from './backup-notes.ts';
import { chapters } from './chapters.ts';
import { hasInstallScript, type MakeStep } from './step.ts';

export const backupStep: MakeStep = (context, written) => {
  const hosts = context.site.hosts.filter((at) => hostFilesByPath(at, written).has(timerPath));
  if (hosts.length === 0) return undefined;
  return {
    title: chapters.backup,
    run: [
      ...backupNotes(context, written).map(({ text, data }) => stepReminder(text, data)),
      failureHint({
        en: 'If a backup has failed, `journalctl -u etcd-backup` on its host shows why.',
      }),
      stepCommands(
        runOnHosts(
          hosts,
          'systemctl enable --now etcd-backup.timer && systemctl start etcd-backup.service',
        ),
      ),
    ],
    check: [
      stepText({
        en: 'Each host has a snapshot, its timer is active, and its last backup did not fail.',
      }),
      stepCommands(
        onAll(hosts, 'ls -l /var/backups/etcd/etcd-*.db && systemctl is-active etcd-backup.timer'),
        onAll(
          hosts,
          'result=$(systemctl show -p Result etcd-backup.service) && echo "etcd-backup.service: $result" && [ "$result" = Result=success ]',
        ),
      ),
    ],
    undo: [
      stepText({ en: 'Stops the timer. Existing snapshots are kept.' }),
      stepCommands(onAll(hosts, 'systemctl disable --now etcd-backup.timer')),
    ],
  };
};

/** Warns of a side effect of the drill that stops a kube-apiserver. */
export const nodeOfStoppedMaster: Localized = {
  en: 'If kube-apiserver is stopped on a master, that node becomes NotReady after about a minute, because its kubelet uses only that API server. By default, the node’s pods are evicted five minutes later.',
};

/** A failover drill: stops one component of each kind and compares the result with the design. */
export const drillStep: MakeStep = ({ site, index }, written) => {
  const port = index.topology.cluster.apiServerPort;
  const guarded = site.loadBalancers.filter(
    (at) =>
      hasInstallScript(at, written) &&
      written.some(({ path }) => path === `${at.folder}/etc/keepalived/keepalived.conf`),
  );
  const balancer = guarded.toSorted(
    (a, b) => (b.loadBalancer?.priority ?? 0) - (a.loadBalancer?.priority ?? 0),
  )[0];
  const master = site.controlPlanes.at(-1);
  const member = site.externalClusters.flatMap((each) => addressedMembers(each)).at(-1);
  if (master === undefined) return undefined;
  return {
    title: { en: 'Drill' },
    rehearsal: true,
    run: [
      stepText({
        en: 'Run one drill at a time, easiest first, while `kubectl get --raw /readyz` runs in a loop in another terminal. Compare the result with Quorate’s prediction, and wait until everything is healthy before the next drill.',
      }),
      ...(balancer === undefined
        ? []
        : [
            stepCommands(
              onHost(balancer, 'systemctl stop keepalived; sleep 30; systemctl start keepalived'),
            ),
          ]),
      stepCommands(onHost(master, restartApiServer(master, port, 'sleep 60'))),
      ...(member === undefined
        ? []
        : [stepCommands(onHost(member.at, 'systemctl stop etcd; sleep 60; systemctl start etcd'))]),
      ...(written.some(({ path }) => path === 'docs/game-day.md')
        ? [
            stepText({
              en: '`docs/game-day.md` lists every drill with its expected result and time.',
            }),
          ]
        : []),
      stepText(nodeOfStoppedMaster),
      stepText({
        en: 'Next, shut down a whole host. If the design should survive the loss of a zone, shut down a whole zone too.',
      }),
    ],
    check: [
      stepText({
        en: 'After each drill, every node is Ready, the API returns `ok`, and everything you stopped is running again.',
      }),
      stepCommands(
        onHost(master, waitForLocalApi(port)),
        waitForAllNodesReady(master),
        waitForApiEndpoint(master),
      ),
    ],
    undo: [
      stepText({
        en: 'Each drill command restarts the service that it stopped. If a command was interrupted, run:',
      }),
      stepCommands(
        ...(balancer === undefined ? [] : [onHost(balancer, 'systemctl start keepalived')]),
        onHost(master, `[ ! -e ${stoppedManifests}/kube-apiserver.yaml ] || ${startMaster}`),
        ...(member === undefined ? [] : [onHost(member.at, 'systemctl start etcd')]),
      ),
    ],
  };
};
