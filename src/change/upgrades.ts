import { etcdPath, kubernetesPath } from '../design/model/releases/upgrade-path.ts';
import { upgradeEtcd } from './steps/upgrade-etcd.ts';
import { planKubeletUpgrade, upgradeKubernetes } from './steps/upgrade-kubernetes.ts';
import type { PlanDraft } from './draft.ts';
import { mainCluster } from './same-things.ts';
import { withEtcdVersion, withVersions } from './versions.ts';

/** Upgrades one minor version at a time: first external etcd, then Kubernetes. */
export function upgradeVersions(draft: PlanDraft): void {
  const [now, goal] = [mainCluster(draft.now), mainCluster(draft.goal)];
  if (now?.placement === 'external' && goal !== undefined) {
    for (const release of etcdPath(now.version, goal.version)) {
      upgradeEtcd(draft, release, withEtcdVersion(draft.now, now.id, release));
    }
  }
  const { kubernetesVersion } = draft.goal.cluster;
  const stacked = now?.placement === 'stacked';
  for (const release of kubernetesPath(
    draft.now.cluster.kubernetesVersion,
    kubernetesVersion,
    stacked,
  )) {
    const cluster = { ...draft.now.cluster, kubernetesVersion: release };
    upgradeKubernetes(draft, release, { ...draft.now, cluster });
  }
  const after = { ...draft.now, components: withVersions(draft.now.components, draft.goal) };
  const behind = after.components.some((each, at) => each !== draft.now.components[at]);
  if (behind) planKubeletUpgrade(draft, kubernetesVersion, after);
}
