import {
  removeMember,
  withEtcdctl,
  memberAbsentCheck,
} from '../../../bundle/shell/etcd-members.ts';
import { deleteNode, nodesAbsentCheck } from '../../../bundle/shell/nodes.ts';
import { stepCommands, stepText } from '../../../bundle/shell/step.ts';
import { message } from '../../../design/model/message.ts';
import type { Host } from '../../../design/model/topology.ts';
import type { PlanDraft } from '../../plan-draft.ts';
import { withoutElements } from '../../designs/intermediate-design.ts';
import { livingMaster } from '../../cluster-state/living-hosts.ts';
import {
  workingEtcdMember,
  runningMember,
  etcdHealthWaitLine,
} from '../../cluster-state/etcd-members.ts';
import { removeFromBalancerPools } from '../endpoint/outside-targets.ts';

/**
 * Removes a permanently lost host before anything is added (etcd FAQ). If a member were added
 * first, the quorum would grow while one member is missing, and a second failure could not be
 * repaired.
 */
export function removeLostHost(draft: PlanDraft, host: Host): void {
  const components = draft.index.componentsOnHost.get(host.id) ?? [];
  const ids = components.map(({ id }) => id);
  const after = withoutElements(draft.now, draft.goal, [...ids, host.id]);
  const at = draft.siteHostOf(host.id);
  const through = livingMaster(draft, ids);
  const other = workingEtcdMember(draft, ids);
  const members = components.flatMap((component) =>
    component.kind === 'etcd' && draft.index.clusterOfMember.has(component.id)
      ? (runningMember(draft, component) ?? [])
      : [],
  );
  const isNode = components.some(({ kind }) => kind === 'control-plane' || kind === 'worker');
  const node = isNode && through && at ? { through, at } : undefined;
  const lines = [
    ...(other ? members.map((member) => removeMember(other, member)) : []),
    ...(node ? [stepCommands(deleteNode(node.through, node.at))] : []),
    ...components.flatMap((component) =>
      component.kind === 'control-plane' && at !== undefined
        ? removeFromBalancerPools(draft.index, component, at)
        : [],
    ),
  ];
  if (lines.length === 0) {
    draft.adoptUnplannedChanges(after);
    return;
  }
  draft.add({
    kind: 'remove-dead-host',
    title: message(
      { en: 'Remove the lost host {name} from the cluster' },
      { name: at?.name ?? host.name },
    ),
    hosts: [host.id],
    after,
    run: [
      members.length === 0
        ? stepText({ en: 'Make sure that the host stays off.' })
        : stepText({
            en: 'Make sure that the host stays off. Until its etcd member is removed, etcd still counts that member when it calculates quorum.',
          }),
      ...lines,
    ],
    check: [
      stepText({ en: 'The cluster no longer lists the host, and etcd is healthy.' }),
      ...(node ? [stepCommands(nodesAbsentCheck(node.through, [node.at]))] : []),
      ...(other
        ? [withEtcdctl(other, ...members.map(memberAbsentCheck), etcdHealthWaitLine(draft, after))]
        : []),
    ],
    undo: [
      stepText({
        en: 'There is no rollback, so finish the plan. The failed host can only rejoin as a new host, with empty disks.',
      }),
    ],
  });
}
