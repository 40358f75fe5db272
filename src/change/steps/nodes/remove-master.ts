import {
  stopApiServer,
  apiServerHasEnded,
  stoppedManifests,
} from '../../../bundle/procedures/restart.ts';
import {
  stopBackup,
  removeRunningMember,
  withEtcdctl,
  memberAbsentCheck,
} from '../../../bundle/shell/etcd-members.ts';
import { stepCommands, stepText } from '../../../bundle/shell/step.ts';
import { message } from '../../../design/model/message.ts';
import type { ControlPlane } from '../../../design/model/topology.ts';
import { resetNode, drainAndDelete, nodesAbsentCheck } from '../../../bundle/shell/nodes.ts';
import { onHost } from '../../../bundle/shell/remote.ts';
import type { PlanDraft } from '../../plan-draft.ts';
import { withoutElements } from '../../designs/intermediate-design.ts';
import { hasEtcdService, livingMaster } from '../../cluster-state/living-hosts.ts';
import {
  runningMember,
  workingEtcdMember,
  etcdHealthWaitLine,
} from '../../cluster-state/etcd-members.ts';
import { removeFromBalancerPools } from '../endpoint/outside-targets.ts';
import { removeRoleFirewall } from '../files/firewall-rules.ts';

/** Removes a healthy master, together with its stacked etcd member. */
export function removeMaster(draft: PlanDraft, master: ControlPlane): void {
  const beside = (draft.index.componentsOnHost.get(master.host) ?? []).filter(
    ({ id, kind }) =>
      id === master.id ||
      (kind === 'etcd' && draft.pods.has(id) && draft.index.clusterOfMember.has(id)) ||
      kind === 'worker',
  );
  const member = beside.find((component) => component.kind === 'etcd');
  const ids = beside.map(({ id }) => id);
  const after = withoutElements(draft.now, draft.goal, ids);
  const at = draft.siteHostOf(master.host);
  const through = livingMaster(draft, ids);
  const leaving = member && runningMember(draft, member);
  const other = workingEtcdMember(draft, ids);
  // The last master cannot be removed. It gets no step, and the plan reports an obstacle.
  if (at === undefined || through === undefined || through === at) return;
  draft.add({
    kind: 'remove-master',
    title: message({ en: 'Remove master {name}' }, { name: at.name }),
    hosts: [master.host],
    after,
    away: [[master.id]],
    question: message(
      { en: 'This step drains and resets {name}. After that, it can only rejoin as a new master.' },
      { name: at.name },
    ),
    run: [
      stepText({
        en: 'The master is drained first, while its API server is still running. Then the API server shuts down gracefully, so that load balancers take it out of rotation before it closes connections.',
      }),
      stepCommands(
        drainAndDelete(through, at),
        onHost(
          at,
          [...(leaving ? [stopBackup] : []), stopApiServer(at), apiServerHasEnded].join(' && '),
        ),
      ),
      ...(leaving && other ? removeRunningMember(leaving, other) : []),
      stepCommands(
        resetNode(at, hasEtcdService(draft, at)),
        // Deletes the stopped manifests, because a later restore on this host would start the old
        // API server from them.
        onHost(at, `rm -rf ${stoppedManifests}`),
        ...removeRoleFirewall(draft, at, 'master'),
      ),
      ...removeFromBalancerPools(draft.index, master, at),
    ],
    check: [
      stepText({ en: 'The API responds, and the node and its etcd member are no longer listed.' }),
      stepCommands(nodesAbsentCheck(through, [at])),
      ...(leaving && other
        ? [withEtcdctl(other, memberAbsentCheck(leaving), etcdHealthWaitLine(draft, after))]
        : []),
    ],
    undo: [
      stepText({
        en: 'Until the node is deleted, `kubectl uncordon` brings it back. After that, it can only rejoin as a new master. Never start etcd with its old data again.',
      }),
    ],
  });
}
