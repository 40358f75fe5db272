import { stepCommands, stepText } from '../../../bundle/shell/step.ts';
import { localizedTexts, message } from '../../../design/model/message.ts';
import type { Worker } from '../../../design/model/topology.ts';
import { removeWorker, nodesAbsentCheck } from '../../../bundle/shell/nodes.ts';
import type { PlanDraft } from '../../plan-draft.ts';
import { withoutElements } from '../../designs/intermediate-design.ts';
import { livingMaster } from '../../cluster-state/living-hosts.ts';

const questions = localizedTexts({
  change:
    'This step drains {names}, deletes its Node object and resets the host. The node loses its labels, annotations and taints. Save them first with `kubectl get node {names} -o yaml`, and reapply them after it rejoins.',
  removal:
    'This step drains and resets {names}. Data in emptyDir volumes is lost, and a removed worker can only rejoin as a new node.',
});

/**
 * Plans one step that drains, deletes and resets `workers`.
 * @param isChange whether the hosts join again as masters
 */
export function removeWorkers(
  draft: PlanDraft,
  workers: readonly Worker[],
  isChange = false,
): void {
  const after = withoutElements(
    draft.now,
    draft.goal,
    workers.map(({ id }) => id),
  );
  const through = livingMaster(draft);
  const hosts = [...new Set(workers.map(({ host }) => host))].flatMap((host) => {
    const at = draft.siteHostOf(host);
    return at === undefined || at.controlPlane !== undefined ? [] : [at];
  });
  if (through === undefined || hosts.length === 0) {
    draft.adoptUnplannedChanges(after);
    return;
  }
  const names = hosts.map(({ name }) => name);
  draft.add({
    kind: 'remove-workers',
    title: isChange
      ? message({ en: 'Reset worker {names}, so that it can join as a master' }, { names })
      : message({ en: 'Remove {count} {count|worker|workers}' }, { count: hosts.length }),
    hosts: hosts.map(({ host }) => host.id),
    after,
    question: message(isChange ? questions.change : questions.removal, { names }),
    run: [
      ...(isChange
        ? [
            stepText({
              en: 'A node cannot change its role in place. The host leaves the cluster in this step, and rejoins in its new role in the next one.',
            }),
          ]
        : []),
      stepText({
        en: 'Drain and remove one worker at a time. The commands do not wait for the evicted pods to start elsewhere, so first check that the other nodes have room for them. Data in emptyDir volumes is lost.',
      }),
      stepCommands(...hosts.map((at) => removeWorker(through, at))),
    ],
    check: [
      stepText({ en: 'The cluster no longer lists these nodes.' }),
      stepCommands(nodesAbsentCheck(through, hosts)),
    ],
    undo: [
      stepText({
        en: 'Until the node is reset, `kubectl uncordon` brings it back. After that, it can only rejoin as a new node.',
      }),
    ],
  });
}
