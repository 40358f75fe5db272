import { postInstallSteps, kubeadmAccess } from '../../../bundle/closing/closing-steps.ts';
import { copyVrrpPassword } from '../../../bundle/procedures/balancers.ts';
import { stepCommands, stepText } from '../../../bundle/shell/step.ts';
import { indexTopology } from '../../../design/graph/topology-index.ts';
import { message } from '../../../design/model/message.ts';
import type { ControlPlane, Topology } from '../../../design/model/topology.ts';
import { joinNode } from '../../../bundle/procedures/join-node.ts';
import { installNodePackages } from '../../../bundle/shell/programs.ts';
import type { PlanDraft } from '../../plan-draft.ts';
import { planHostChanges } from '../../host-changes/install-items.ts';
import { withAddedElements } from '../../designs/intermediate-design.ts';
import { hasEtcdService, livingMaster } from '../../cluster-state/living-hosts.ts';
import { runningVrrpPeer } from '../load-balancers/add-load-balancer.ts';
import { addToBalancerPools } from '../endpoint/outside-targets.ts';
import { forgetSshKeyItems } from './forget-key.ts';
import { askForOperatorFiles } from './operator-files.ts';
import { kubeVipFile } from '../../../bundle/kubernetes/kube-vip.ts';
import { changesOnHosts } from '../../output/step-changes.ts';

/** Adds a master, together with its stacked etcd member and everything else on its host. */
export function planAddMaster(draft: PlanDraft, master: ControlPlane, files: Topology): void {
  const beside = draft.goal.components.filter(
    ({ id, host, kind }) =>
      host === master.host &&
      !draft.index.components.has(id) &&
      (kind !== 'etcd' || draft.pods.has(id)),
  );
  const after = withAddedElements(
    draft.now,
    draft.goal,
    beside.map(({ id }) => id),
  );
  const through = livingMaster(draft);
  const index = indexTopology(after);
  const at = draft.siteOf(after).hostById.get(master.host);
  if (through === undefined || at === undefined) {
    draft.adoptUnplannedChanges(after);
    return;
  }
  const folder = draft.folderOf(files);
  const programs = installNodePackages(files.cluster.kubernetesVersion, [at], folder);
  const ownEtcd = hasEtcdService(draft, at) ? 'service' : 'none';
  const etcd = beside.some(({ kind }) => kind === 'etcd') ? 'pod' : ownEtcd;
  const join = joinNode({ at, through, etcd, folder });
  const closing = postInstallSteps(kubeadmAccess(through), { nodes: [at] });
  const vips = index.vipsOf.get(at.loadBalancer?.id ?? '') ?? [];
  const isNew = beside.some(({ kind }) => kind === 'load-balancer');
  const own = planHostChanges(draft, files, [at]);
  const parts = draft.filesOf(files).hosts.get(master.host)?.parts ?? [];
  const installed = parts.flatMap((part) => part.files);
  draft.installed.recordStart('control-plane', [master.host]);
  draft.installed.recordStart('kube-vip', [master.host]);
  const startsKubeVip = kubeVipFile in draft.installed.filesOn(master.host);
  draft.add({
    kind: 'add-master',
    title: message({ en: 'Add master {name}' }, { name: at.name }),
    hosts: [master.host],
    after,
    changes: [...own.changes, ...changesOnHosts([at], startsKubeVip ? ['kube-vip'] : [])],
    run: [
      ...forgetSshKeyItems(draft, at),
      { text: programs.text },
      stepCommands(programs.command),
      ...askForOperatorFiles([files.cluster, draft.goal.cluster], at, installed, through),
      ...own.edits,
      ...(isNew ? copyVrrpPassword(vips, at, runningVrrpPeer(draft, vips)) : []),
      ...(startsKubeVip
        ? [
            stepText(
              {
                en: 'kube-vip starts on {name} as soon as it has joined, so this master can hold the VIP from then on.',
              },
              { name: at.name },
            ),
          ]
        : []),
      ...join.run,
      ...addToBalancerPools(index, master, at),
      ...closing.run,
    ],
    check: [...join.check, ...closing.check],
    undo: [...own.undoEdits, ...join.undo, ...own.undo],
  });
}
