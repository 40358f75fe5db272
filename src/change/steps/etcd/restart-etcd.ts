import { withEtcdctl } from '../../../bundle/shell/etcd-members.ts';
import { stepText } from '../../../bundle/shell/step.ts';
import { message } from '../../../design/model/message.ts';
import { onHost, onAll } from '../../../bundle/shell/remote.ts';
import type { PlanDraft } from '../../plan-draft.ts';
import {
  currentEtcdMembers,
  workingEtcdMember,
  etcdHealthWaitLine,
} from '../../cluster-state/etcd-members.ts';
import { externalEtcdSettings } from '../../compare/program-settings.ts';

const startedAfterItsFiles =
  'since=$(TZ=UTC systemctl show -p ExecMainStartTimestamp --value etcd) && ' +
  '[ "$(date -d "$since" +%s)" -ge "$(stat -c %Z /etc/etcd/etcd.env)" ]';

/** Restarts external etcd, so that new timers, quota and flags from its files take effect. */
export function restartEtcd(draft: PlanDraft): void {
  const through = workingEtcdMember(draft);
  const members = currentEtcdMembers(draft).filter(({ at }) =>
    draft.installed.needsRestart('etcd', at.host.id, externalEtcdSettings),
  );
  if (through === undefined || members.length === 0) return;
  const hosts = members.map(({ at }) => at);
  draft.installed.recordStart(
    'etcd',
    hosts.map(({ host }) => host.id),
  );
  const healthy = etcdHealthWaitLine(draft);
  draft.add({
    kind: 'restart-etcd',
    title: message({ en: 'Restart etcd with its new settings' }),
    hosts: hosts.map(({ host }) => host.id),
    away: members.map(({ id }) => [id]),
    run: [
      stepText({
        en: 'Restart one member at a time, and wait each time until all are healthy again.',
      }),
      withEtcdctl(
        through,
        ...hosts.flatMap((at) => [healthy, onHost(at, 'systemctl restart etcd')]),
      ),
    ],
    check: [
      stepText({ en: 'Every member has restarted since its files changed, and etcd is healthy.' }),
      withEtcdctl(through, onAll(hosts, startedAfterItsFiles), healthy),
    ],
    undo: [
      stepText(
        {
          en: 'Restore `/etc/etcd/etcd.env` from `{folder}`, and restart the members in the same way.',
        },
        { folder: draft.filesOf(draft.installed.designOn(hosts[0]?.host.id ?? '')).saved },
      ),
    ],
  });
}
