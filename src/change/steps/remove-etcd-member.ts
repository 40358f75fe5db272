import { say } from '../../bundle/shell/step.ts';
import { message } from '../../design/model/message.ts';
import type { EtcdMember } from '../../design/model/topology.ts';
import { onHost } from '../../bundle/shell/remote.ts';
import type { PlanDraft } from '../draft.ts';
import { etcdTalk, handOver, healthOf, peerOf, stopBackup } from '../etcd-session.ts';
import { withoutElements } from '../evolve.ts';
import { dropRules } from './firewall-rules.ts';

/** Removes a healthy etcd member, on its own host or on a master that already uses another etcd. */
export function removeEtcdMember(draft: PlanDraft, member: EtcdMember): void {
  const after = withoutElements(draft.now, draft.goal, [member.id]);
  const at = draft.at(member.host);
  const talk = etcdTalk(draft, [member.id]);
  if (at !== undefined && talk === undefined && draft.index.clusterOfMember.has(member.id)) return;
  if (at === undefined || talk === undefined) {
    draft.adoptUnplannedChanges(after);
    return;
  }
  const peer = peerOf(draft, member);
  const pod = draft.pods.has(member.id);
  draft.add({
    kind: 'remove-etcd-member',
    title: message({ en: 'Remove etcd member {name}' }, { name: peer.name }),
    hosts: [member.host],
    after,
    noReturn: pod && !draft.steps.some(({ kind }) => kind === 'remove-etcd-member'),
    run: [
      ...handOver(draft, member, talk),
      talk.block(
        talk.find(peer),
        talk.insist('member remove $id'),
        onHost(
          at,
          pod
            ? `${stopBackup}; mv /etc/kubernetes/manifests/etcd.yaml /root/; mv /var/lib/etcd /var/lib/etcd.removed`
            : 'systemctl disable --now etcd etcd-backup.timer; mv /var/lib/etcd /var/lib/etcd.removed',
        ),
        ...(pod ? [] : dropRules(draft, at, 'etcd')),
      ),
    ],
    check: [
      say({ en: 'All remaining members are healthy, and one is the leader.' }),
      healthOf(talk, 'member list -w table'),
    ],
    undo: [
      say({
        en: 'It can return only as a new member with empty data, because etcd rejects the old data of a removed member.',
      }),
    ],
  });
}
