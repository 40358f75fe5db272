import { commands, say } from '../bundle/shell/step.ts';
import { assignment, command } from '../format/shell.ts';
import { votersOf } from '../design/graph/topology-index.ts';
import type { EtcdCluster, EtcdMember } from '../design/model/topology.ts';
import { askLocalEtcd, onHost, retry, stackedEtcdctl } from '../bundle/shell/remote.ts';
import { urlHost, type SiteHost } from '../design/site/site.ts';
import type { PlanItem } from './change-plan.ts';
import type { PlanDraft } from './draft.ts';
import { mainCluster } from './same-things.ts';

/** Name and peer URL of an etcd member. Only the URL identifies it reliably. */
export interface Peer {
  readonly name: string;
  readonly url: string;
}

/**
 * A working member through which etcd is managed. Its commands use `$etcdctl`, the etcdctl command
 * on that host, and belong in one {@link EtcdSession.block}.
 */
export interface EtcdSession {
  readonly at: SiteHost;
  readonly peer: Peer;
  /** For commands that contain quotes, which {@link EtcdSession.ask} does not allow. */
  readonly etcdctl: string;
  /**
   * Returns commands that can use `$etcdctl`. Each runs only if the previous one was successful.
   */
  readonly block: (...lines: readonly string[]) => PlanItem;
  /**
   * Runs `etcdctl` with these arguments. `$id` is the result of the last {@link EtcdSession.find}.
   */
  readonly ask: (words: string) => string;
  /**
   * Like {@link EtcdSession.ask}, but repeats the command until it succeeds. A member needs time to
   * become healthy. For some seconds after a start or a change, etcd rejects further membership
   * changes, and it does not promote a learner that has not caught up.
   */
  readonly insist: (words: string) => string;
  readonly find: (member: Peer) => string;
}

/**
 * Ends the daily snapshots on a master whose etcd member leaves. Without the member, they would fail
 * every day. A cluster that was set up in another way has no such timer.
 */
export const stopBackup = 'systemctl disable --now etcd-backup.timer';

/** @param except components that must not be used, because they will be removed */
export function etcdTalk(
  draft: PlanDraft,
  except: readonly string[] = [],
): EtcdSession | undefined {
  const cluster = mainCluster(draft.now);
  if (cluster === undefined) return undefined;
  const stays = new Set(draft.goal.components.map(({ id }) => id));
  const living = votersOf(draft.index, cluster).filter(
    ({ id, host }) => !except.includes(id) && !draft.isDead(host) && draft.at(host) !== undefined,
  );
  const member = living.find(({ id }) => stays.has(id)) ?? living[0];
  return member === undefined ? undefined : talkThrough(draft, member);
}

function talkThrough(draft: PlanDraft, member: EtcdMember): EtcdSession | undefined {
  const at = draft.at(member.host);
  if (at === undefined) return undefined;
  const etcdctl = draft.pods.has(member.id)
    ? stackedEtcdctl(at)
    : `${askLocalEtcd} /usr/local/bin/etcdctl`;
  const ask = (words: string): string => onHost(at, { expands: `$etcdctl ${words}` });
  return {
    at,
    peer: peerOf(draft, member),
    etcdctl,
    block: (...lines) => commands(assignment('etcdctl', etcdctl), ...lines),
    ask,
    insist: (words) => retry(ask(words)),
    find: ({ url }) =>
      `list=$(${ask('member list')}) && id=$(echo "$list" | ${command('grep', '-F', url)} | cut -d, -f1)`,
  };
}

/** Returns commands that check the health of all members, and further `etcdctl` commands. */
export function healthOf(talk: EtcdSession, ...more: readonly string[]): PlanItem {
  return talk.block(...['endpoint health --cluster', ...more].map((words) => talk.ask(words)));
}

/** Returns the step that transfers leadership before a member leaves, to avoid an election. */
export function handOver(draft: PlanDraft, leaving: EtcdMember, to: EtcdSession): PlanItem[] {
  const talk = talkThrough(draft, leaving);
  if (talk === undefined) return [];
  return [
    say({
      en: 'If this member is the leader, move the leadership to another member. Otherwise the command reports that it is not the leader:',
    }),
    talk.block(talk.find(to.peer), talk.ask('move-leader $id')),
    say({ en: 'Then remove it:' }),
  ];
}

export function peerOf(draft: PlanDraft, member: EtcdMember, site = draft.site): Peer {
  const at = site.hostById.get(member.host);
  // kubeadm calls its members after their nodes.
  const name = draft.pods.has(member.id) ? at?.name : site.memberNames.get(member.id);
  return {
    name: name ?? member.name,
    url: `https://${urlHost(at?.address ?? at?.name ?? member.host)}:2380`,
  };
}

/** The members of a cluster, learners included, that are part of it now. */
export function membersNow({ index }: PlanDraft, cluster: EtcdCluster): readonly EtcdMember[] {
  const ids = new Set(cluster.members.map(({ component }) => component));
  return index.etcdMembers.filter(({ id }) => ids.has(id));
}
