import { postInstallSteps, kubeadmAccess } from '../../../bundle/closing/closing-steps.ts';
import { stepCommands, stepText } from '../../../bundle/shell/step.ts';
import { message } from '../../../design/model/message.ts';
import type { Topology, Worker } from '../../../design/model/topology.ts';
import { waitForNodesReady } from '../../../bundle/shell/nodes.ts';
import { joinNode } from '../../../bundle/procedures/join-node.ts';
import { installNodePackages } from '../../../bundle/shell/programs.ts';
import type { PlanDraft } from '../../plan-draft.ts';
import { planHostChanges } from '../../host-changes/install-items.ts';
import { withAddedElements } from '../../designs/intermediate-design.ts';
import { hasEtcdService, livingMaster } from '../../cluster-state/living-hosts.ts';
import { forgetSshKeyItems } from './forget-key.ts';

/** Adds all workers in one step, because they do not affect the quorum. */
export function planAddWorkers(
  draft: PlanDraft,
  workers: readonly Worker[],
  files: Topology,
): void {
  const ids = workers.map(({ id }) => id);
  const after = withAddedElements(draft.now, draft.goal, ids);
  const site = draft.siteOf(after);
  const through = livingMaster(draft);
  const hosts = [...new Set(workers.map(({ host }) => host))].flatMap((host) => {
    const at = site.hostById.get(host);
    return at === undefined || at.controlPlane !== undefined ? [] : [at];
  });
  if (through === undefined || hosts.length === 0) {
    draft.adoptUnplannedChanges(after);
    return;
  }
  const folder = draft.folderOf(files);
  const programs = installNodePackages(files.cluster.kubernetesVersion, hosts, folder);
  const joins = hosts.map((at) =>
    joinNode({ at, through, etcd: hasEtcdService(draft, at) ? 'service' : 'none', folder }),
  );
  const own = planHostChanges(draft, files, hosts);
  const closing = postInstallSteps(kubeadmAccess(through), { nodes: hosts });
  draft.add({
    kind: 'add-workers',
    title: message({ en: 'Add {count} {count|worker|workers}' }, { count: hosts.length }),
    hosts: hosts.map(({ host }) => host.id),
    after,
    changes: own.changes,
    run: [
      ...hosts.flatMap((at) => forgetSshKeyItems(draft, at)),
      { text: programs.text },
      stepCommands(programs.command),
      ...own.edits,
      ...joins.flatMap(({ run }) => run),
      ...closing.run,
    ],
    check: [
      stepText({ en: 'All nodes are Ready.' }),
      stepCommands(waitForNodesReady(through, hosts)),
      ...closing.check,
    ],
    undo: [...own.undoEdits, ...joins.flatMap(({ undo }) => undo), ...own.undo],
  });
}
