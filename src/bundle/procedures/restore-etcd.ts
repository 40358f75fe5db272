import type { SiteHost } from '../../design/site/site-host.ts';
import { etcdInstallScript } from '../etcd/programs.ts';
import { restoreScript } from '../etcd/restore.ts';
import { onHost, askOnce } from '../shell/remote.ts';
import { stepCommands, type StepCommands } from '../shell/step.ts';
import { stopApiServer, apiServerHasEnded, startMaster } from './restart.ts';

/** Folder for snapshots on the host of every member. */
export const backupFolder = '/var/backups/etcd';

/** The snapshot that the commands restore, the same on the host of every member. */
export const chosenSnapshot = `${backupFolder}/restore.db`;

/** Runs a line for each of some hosts, and stops at a failure. */
export type OnHosts = (line: (at: SiteHost) => string) => string;

const run = (hosts: OnHosts, remote: string): string => hosts((at) => onHost(at, remote));

/**
 * Copies a snapshot to the hosts of members.
 * @param file shell code that prints the name of the file on the first host
 */
export function chooseSnapshot(from: SiteHost, file: string, members: OnHosts): string {
  // Not directly to its final name, because that can be the file that is being read.
  const take = `umask 077; mkdir -p ${backupFolder} && cat >${chosenSnapshot}.new && [ -s ${chosenSnapshot}.new ] && mv ${chosenSnapshot}.new ${chosenSnapshot}`;
  const source = onHost(from, `cat "${file}"`);
  return members((at) => `${source} | ${onHost(at, take)}`);
}

/** Runs on the operator's machine, because the time must be the same on all hosts. */
const setTime = 'time=$(date +%s)';

const restore = `${restoreScript} ${chosenSnapshot} "$time"`;

/** Stops every kube-apiserver, so that the data no longer changes. */
export function withoutApiServers(masters: OnHosts): string[] {
  return [masters((at) => onHost(at, stopApiServer(at))), run(masters, apiServerHasEnded)];
}

/**
 * Replaces the data of stacked members. First asks all hosts, so that nothing stops if one of them
 * does not respond or lacks something.
 * @param names shell code for the remaining masters, if others are lost
 */
export function restoreStacked(masters: OnHosts, names = ''): StepCommands {
  const line = `${restore} ${names}`.trim();
  return stepCommands(
    setTime,
    run(masters, `${etcdInstallScript} && ${line} --dry-run`),
    ...withoutApiServers(masters),
    run(masters, line),
    run(masters, startMaster),
  );
}

/** Like {@link restoreStacked}, for external members and the masters that use them, if any. */
export function restoreExternal(members: OnHosts, masters: OnHosts | undefined): StepCommands {
  return stepCommands(
    setTime,
    run(members, `${restore} --dry-run`),
    ...(masters
      ? [run(masters, 'crictl ps --quiet >/dev/null'), ...withoutApiServers(masters)]
      : []),
    run(members, 'systemctl stop etcd'),
    run(members, restore),
    run(members, 'systemctl start --no-block etcd'),
    ...(masters ? [run(masters, startMaster)] : []),
  );
}

/** Fails on the host of a member unless its data was replaced after the snapshot was chosen. */
export const isRestored = `find /var/lib/etcd -maxdepth 1 -name "member.before-*" -cnewer ${chosenSnapshot} | grep .`;

/** Fails unless the member on the same host has a leader and no alarm. */
export const memberIsHealthy = askOnce('http://localhost:2381/health');
