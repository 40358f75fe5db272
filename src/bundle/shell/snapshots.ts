import type { Cluster } from '../../design/model/topology.ts';
import { localizedTexts } from '../../design/model/message.ts';
import type { SiteHost } from '../../design/site/site-host.ts';
import { sh } from '../../format/shell.ts';
import { fileSlug } from '../../format/slug.ts';
import { etcdFolderOf } from './etcd-folder.ts';
import { etcdctlOf, type RunningMember } from './etcd-members.ts';
import { onAll, onHost, privateFolder, saveOutputAs, tryOnEachHost } from './remote.ts';
import {
  commandsWithOutput,
  stepText,
  typedOnly,
  type StepCommands,
  type StepText,
} from './step.ts';

/**
 * The snapshots that scripts save on the operator's computer. Each gets a new name, and a line in
 * two logs: one next to it, and one on the hosts of etcd. Only the second is sure to be about this
 * cluster, and to have the attempts from other computers. `follow` in `steps.sh` prints the line.
 */
const localLog = `${privateFolder}/snapshots.log`;
const hostLog = '/etc/quorate/snapshots.log';

const texts = localizedTexts({
  attempts:
    'Each attempt at this change saves a snapshot, and logs it in `{localLog}` and on the etcd hosts. This command lists the attempts on this cluster. The first line is the snapshot to roll back to, and `by=` shows which computer has the file:',
  later:
    'A snapshot from a later attempt contains newer writes, but may also contain part of the change. Use it only if the earlier attempts changed nothing.',
});

/** The etcd of a running cluster. */
export interface SnapshotSource {
  readonly cluster: Cluster;
  /** The member that saves snapshots. */
  readonly through: RunningMember;
  /** The hosts that log snapshots. All must respond then, and later one of them is enough. */
  readonly hosts: readonly SiteHost[];
}

const pathPrefix = (change: string): string => `${privateFolder}/before-${change}-`;

/**
 * Lines that save a snapshot on the host of a member, move it to `private/before-CHANGE-TIME.db`, and
 * log it. They leave its path in `$snapshot`.
 * @param change a part of a file name, which may have a shell variable
 */
export function saveSnapshot(
  { cluster, through, hosts }: SnapshotSource,
  change: string,
): string[] {
  const { at } = through;
  // Saves to the only data folder that the etcd pod shares with its host.
  const onItsHost = `${etcdFolderOf(at, through.runs === 'pod')}/quorate.db`;
  const name = `snapshot=${pathPrefix(change)}$(echo "$saved" | tr -d :-).db`;
  const source = sh(
    `cluster=${fileSlug(cluster.clusterName, 'kubernetes')} host=${at.address ?? at.name}`,
  );
  const facts = 'time=$saved by=$(id -un)@$(uname -n) cksum=$(cksum <"$snapshot" | tr " " ,)';
  return [
    `until saved=$(date -u +%Y-%m-%dT%H:%M:%SZ) && ${name} && [ ! -e "$snapshot" ]; do sleep 1; done`,
    onHost(at, `${etcdctlOf(through)} snapshot save ${onItsHost}`),
    saveOutputAs({ code: '"$snapshot"' }, onHost(at, `cat ${onItsHost}`)),
    `entry="$snapshot "${source}" ${facts}" && echo "$entry" >>${localLog} && echo "$entry"`,
    onHost(at, `rm ${onItsHost}`),
    onAll(hosts, `mkdir -p /etc/quorate && echo "$entry" >>${hostLog}`),
  ];
}

/** The way back from a command that cannot be undone. */
export interface WayBack {
  /** Put these lines directly before the command, in its block, so that no resumed run skips them. */
  readonly save: readonly string[];
  /** For the rollback: lists the log's lines for this change, and leaves them in `$attempts`. */
  readonly find: readonly (StepText | StepCommands)[];
}

/** @param change what the command does, as in {@link saveSnapshot} */
export function wayBackFrom(change: string, source: SnapshotSource | undefined): WayBack {
  if (source === undefined) return { save: [], find: [] };
  return {
    save: saveSnapshot(source, change),
    find: typedOnly([
      stepText(texts.attempts, { localLog }),
      commandsWithOutput(
        `attempts=$(${tryOnEachHost(source.hosts, `[ ! -e ${hostLog} ] || cat ${hostLog}`)} | grep "^${pathPrefix(change)}" | sort -u)`,
        'echo "$attempts" | grep .',
      ),
      stepText(texts.later),
    ]),
  };
}

/** Marks the attempts at a change as rolled back, so that the next one counts as the first. */
export function closeAttempts(change: string, hosts: readonly SiteHost[]): string {
  const mark = `sed -i "s|^${pathPrefix(change)}|rolled-back &|" ${hostLog}`;
  return onAll(hosts, `[ ! -e ${hostLog} ] || ${mark}`);
}
