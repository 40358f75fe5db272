import { addressedMembers } from '../etcd/etcd.ts';
import { stackedMasters } from '../etcd/member-hosts.ts';
import { restoreScript } from '../etcd/restore.ts';
import { apiServerHasEnded, startMaster, stopApiServer } from '../etcd/stacked-restore.ts';
import { clusterEtcd } from '../kubernetes/etcd-access.ts';
import { downloading } from '../shell/downloading.ts';
import { externalEtcdctl, onAll, onHost, sendToEach, untilReady } from '../shell/remote.ts';
import { usesProxy } from '../../design/site/proxy.ts';
import type { SiteHost } from '../../design/site/site.ts';
import type { BundleFile, ExportContext } from '../exporter.ts';
import { commands, say, type StepItem } from '../shell/step.ts';
import { chapters } from './chapters.ts';
import type { MakeStep, RunbookStep } from './step.ts';

/** Folder for snapshots on the host of every member. */
const backups = '/var/backups/etcd';

/** The snapshot that the commands restore, the same on the host of every member. */
export const chosenSnapshot = `${backups}/restore.db`;

/**
 * Copies a snapshot to the hosts of all members.
 * @param file shell code that prints the name of the file on the first host
 */
export function chooseSnapshot(from: SiteHost, file: string, hosts: readonly SiteHost[]): StepItem {
  // Not directly to its final name, because that can be the file that is being read.
  const take = `umask 077; mkdir -p ${backups}; cat >${chosenSnapshot}.new; [ -s ${chosenSnapshot}.new ] && mv ${chosenSnapshot}.new ${chosenSnapshot}`;
  return commands(sendToEach(from, `cat "${file}"`, hosts, take));
}

const newestSnapshot = `$(ls -t ${backups}/etcd-*.db | head -n 1)`;
const previousData = '$(ls -d /var/lib/etcd/member.before-* | tail -n 1)/snap/db';

/** Runs on the operator's machine, because the time must be the same on all hosts. */
const setTime = 'time=$(date +%s)';

/** @param names the remaining members, if others are lost */
const restore = (names: readonly string[] = []): string =>
  [restoreScript, chosenSnapshot, '$time', ...names].join(' ');

/** Stops every kube-apiserver, so that the data no longer changes. */
export function withoutApiServers(masters: readonly SiteHost[]): string[] {
  return masters.length === 0
    ? []
    : [onAll(masters, stopApiServer), onAll(masters, apiServerHasEnded)];
}

/**
 * Replaces the data of stacked members. First asks all hosts, so that nothing stops if one of them
 * does not respond or lacks something.
 */
export function restoreStacked(masters: readonly SiteHost[], names?: string[]): StepItem {
  return commands(
    setTime,
    onAll(masters, { expands: `${restore(names)} --dry-run` }),
    ...withoutApiServers(masters),
    onAll(masters, { expands: `${restore(names)}` }),
    onAll(masters, startMaster),
  );
}

/** Like {@link restoreStacked}, for external members and the masters that use them. */
export function restoreExternal(
  hosts: readonly SiteHost[],
  masters: readonly SiteHost[],
): StepItem {
  const onMasters = (remote: string): string[] =>
    masters.length === 0 ? [] : [onAll(masters, remote)];
  return commands(
    setTime,
    onAll(hosts, { expands: `${restore()} --dry-run` }),
    ...onMasters('crictl ps --quiet >/dev/null'),
    ...withoutApiServers(masters),
    onAll(hosts, 'systemctl stop etcd'),
    onAll(hosts, { expands: `${restore()}` }),
    onAll(hosts, 'systemctl start --no-block etcd'),
    ...onMasters(startMaster),
  );
}

/** An etcd restore for practice, before it is needed. */
export const restoreStep: MakeStep = (context, written) =>
  clusterEtcd(context).placement === 'external' || context.site.controlPlanes.length === 0
    ? external(context)
    : stacked(context, written);

/**
 * The hosts of the external etcd that the masters use. Others, such as one for events, have other
 * data.
 */
export function externalHosts(context: ExportContext): readonly SiteHost[] {
  const { externalClusters } = context.site;
  const { cluster } = clusterEtcd(context);
  const main = externalClusters.find((each) => each.cluster === cluster) ?? externalClusters[0];
  return main === undefined ? [] : addressedMembers(main).map(({ at }) => at);
}

function external(context: ExportContext): RunbookStep | undefined {
  const { site, index } = context;
  const hosts = externalHosts(context);
  const [member] = hosts;
  if (member === undefined) return undefined;
  const masters = site.controlPlanes;
  return rehearsal(hosts, {
    restoring: restoreExternal(hosts, masters),
    check: [
      onHost(member, `${externalEtcdctl} endpoint health --cluster`),
      ...masters
        .slice(0, 1)
        .map((at) => onHost(at, untilReady(index.topology.cluster.apiServerPort))),
    ],
  });
}

function stacked(context: ExportContext, written: readonly BundleFile[]): RunbookStep | undefined {
  const masters = stackedMasters(context, written);
  const [first] = masters;
  if (first === undefined) return undefined;
  return rehearsal(masters, {
    before: [
      say({
        en: 'Install `etcdutl` on every master, in the version of the running etcd. kubeadm does not install it. If the hosts cannot reach github.com, copy it from another machine to their `/usr/local/bin`.',
      }),
      commands(onAll(masters, installEtcdutl(context))),
    ],
    restoring: restoreStacked(masters),
    check: [onHost(first, untilReady(context.index.topology.cluster.apiServerPort))],
  });
}

export function installEtcdutl({ index }: ExportContext): string {
  return downloading(getEtcdutl, usesProxy(index.topology.cluster));
}

const getEtcdutl =
  'version=$(crictl exec "$(crictl ps --quiet --name "^etcd$")" etcdctl version | sed -n "s/^etcdctl version: //p") && ' +
  'name=etcd-v$version-linux-$(uname -m | sed "s/x86_64/amd64/; s/aarch64/arm64/") && ' +
  'curl -fsSL "https://github.com/etcd-io/etcd/releases/download/v$version/$name.tar.gz" | ' +
  'tar -xz -C /usr/local/bin --strip-components=1 "$name/etcdutl"';

function rehearsal(
  hosts: readonly SiteHost[],
  {
    before = [],
    restoring,
    check,
  }: {
    readonly before?: readonly StepItem[];
    readonly restoring: StepItem;
    readonly check: readonly string[];
  },
): RunbookStep | undefined {
  const [first] = hosts;
  if (first === undefined) return undefined;
  return {
    title: chapters.restore,
    rehearsal: true,
    when: { en: 'Kubernetes objects were deleted by mistake' },
    run: [
      say({
        en: 'Do this in a maintenance window, while the cluster is healthy. The API does not respond for some minutes, and all changes since the snapshot are lost.',
      }),
      ...before,
      say(
        {
          en: 'Copy the newest snapshot of {host} to the hosts of all members. To restore another snapshot, replace the part in `$(…)` with its path.',
        },
        { host: first.name },
      ),
      chooseSnapshot(first, newestSnapshot, hosts),
      say({
        en: 'These commands first ask every host, and stop nothing if one of them is not ready. Then they stop every kube-apiserver, restore all members, and start everything again. If they end early, repair the cause and run all of them again.',
      }),
      restoring,
    ],
    check: [
      say({
        en: 'The API responds within two minutes and shows the state from the snapshot.',
      }),
      commands(...check),
    ],
    undo: [
      say({
        en: 'The script keeps the previous data next to the new data. Restore it like a snapshot. Never move the old folder back: its revisions are lower, so Kubernetes would stop reacting to changes.',
      }),
      chooseSnapshot(first, previousData, hosts),
      restoring,
    ],
  };
}
