import { say } from '../../bundle/shell/step.ts';
import { message } from '../../design/model/message.ts';
import type { Topology } from '../../design/model/topology.ts';
import { onHost } from '../../bundle/shell/remote.ts';
import type { PlanDraft } from '../draft.ts';
import { etcdTalk, healthOf, membersNow } from '../etcd-session.ts';
import { mainCluster } from '../same-things.ts';

/** Restarts external etcd, so that new timers, quota and flags from its files take effect. */
export function restartEtcd(draft: PlanDraft, after: Topology): void {
  const cluster = mainCluster(draft.now);
  const talk = etcdTalk(draft);
  const members = cluster === undefined ? [] : membersNow(draft, cluster);
  if (talk === undefined || members.length === 0) {
    draft.adoptUnplannedChanges(after);
    return;
  }
  const healthy = talk.insist('endpoint health --cluster');
  draft.add({
    kind: 'restart-etcd',
    title: message({ en: 'Restart etcd with its new settings' }),
    hosts: members.map(({ host }) => host),
    after,
    away: members.map(({ id }) => [id]),
    run: [
      say({ en: 'Restart one member at a time, and wait each time until all are healthy again.' }),
      talk.block(
        ...members.flatMap(({ host }) => {
          const at = draft.at(host);
          return at === undefined ? [] : [`${onHost(at, 'systemctl restart etcd')} && ${healthy}`];
        }),
      ),
    ],
    check: [
      say({ en: 'All members are healthy, and one is the leader.' }),
      healthOf(talk, 'endpoint status --cluster -w table'),
    ],
    undo: [
      say({
        en: 'Put `/etc/etcd/etcd.env.bak-TIME` back and restart the members in the same way.',
      }),
    ],
  });
}
