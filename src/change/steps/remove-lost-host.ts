import { commands, say } from '../../bundle/shell/step.ts';
import { message } from '../../design/model/message.ts';
import type { Host } from '../../design/model/topology.ts';
import { kubectl, onHost } from '../../bundle/shell/remote.ts';
import type { PlanDraft } from '../draft.ts';
import { etcdTalk, healthOf, peerOf } from '../etcd-session.ts';
import { withoutElements } from '../evolve.ts';
import { livingMaster } from '../hosts.ts';
import { removeTarget } from './outside-targets.ts';

/**
 * Removes a permanently lost host before anything is added (etcd FAQ). If a member were added
 * first, the quorum would grow while one member is missing, and a second failure could not be
 * repaired.
 */
export function removeLostHost(draft: PlanDraft, host: Host): void {
  const components = draft.index.componentsOnHost.get(host.id) ?? [];
  const ids = components.map(({ id }) => id);
  const after = withoutElements(draft.now, draft.goal, [...ids, host.id]);
  const at = draft.at(host.id);
  const through = livingMaster(draft, ids);
  const talk = etcdTalk(draft, ids);
  const members = components.flatMap((component) =>
    component.kind === 'etcd' && draft.index.clusterOfMember.has(component.id) ? [component] : [],
  );
  const isNode = components.some(({ kind }) => kind === 'control-plane' || kind === 'worker');
  const lines = [
    ...(talk === undefined
      ? []
      : members.map((member) =>
          talk.block(
            talk.find(peerOf(draft, member)),
            // A restore on the remaining masters has left it out already.
            `{ [ -z "$id" ] || ${talk.insist('member remove $id')}; }`,
          ),
        )),
    ...(isNode && through !== undefined && at !== undefined
      ? [commands(onHost(through, `${kubectl} delete node --ignore-not-found ${at.name}`))]
      : []),
    ...components.flatMap((component) =>
      component.kind === 'control-plane' && at !== undefined
        ? removeTarget(draft.index, component, at)
        : [],
    ),
  ];
  if (lines.length === 0) {
    draft.adoptUnplannedChanges(after);
    return;
  }
  draft.add({
    kind: 'remove-dead-host',
    title: message({ en: 'Remove the leftovers of {name}' }, { name: at?.name ?? host.name }),
    hosts: [host.id],
    after,
    run: [
      members.length === 0
        ? say({ en: 'Make sure that the host stays off.' })
        : say({
            en: 'Make sure that the host stays off. As long as its etcd member counts, the quorum is higher than necessary.',
          }),
      ...lines,
    ],
    check: [
      say({ en: 'All remaining members are healthy.' }),
      ...(talk === undefined ? [] : [healthOf(talk, 'member list -w table')]),
      ...(through === undefined ? [] : [commands(onHost(through, `${kubectl} get nodes`))]),
    ],
    undo: [say({ en: 'Not needed. The failed host comes back as a new one, with empty disks.' })],
  });
}
