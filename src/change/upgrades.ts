import type { Component, Topology } from '../design/model/topology.ts';
import { etcdPath, kubernetesPath } from '../design/model/releases/upgrade-path.ts';
import { upgradeEtcd } from './steps/upgrade-etcd.ts';
import { planKubeletUpgrade, upgradeKubernetes } from './steps/upgrade-kubernetes.ts';
import type { PlanDraft } from './draft.ts';
import { mainCluster } from './same-things.ts';

/** Upgrades one minor version at a time: first external etcd, then Kubernetes. */
export function upgrade(draft: PlanDraft): void {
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
/** Returns a later design with the versions that run now. */
export function withRunningVersions(later: Topology, now: Topology): Topology {
  const main = mainCluster(now);
  const { kubernetesVersion } = now.cluster;
  return {
    ...(main !== undefined && mainCluster(later)?.placement === main.placement
      ? withEtcdVersion(later, main.id, main.version)
      : later),
    cluster: { ...later.cluster, kubernetesVersion },
    components: withVersions(later.components, now),
  };
}

function withEtcdVersion(topology: Topology, id: string, version: string): Topology {
  const etcdClusters = topology.etcdClusters.map((cluster) =>
    cluster.id === id ? { ...cluster, version } : cluster,
  );
  return { ...topology, etcdClusters };
}

/** Gives nodes the version that they have in the other design. */
function withVersions(components: readonly Component[], other: Topology): Component[] {
  const byId = new Map(other.components.map((component) => [component.id, component]));
  return components.map((component) => {
    const twin = byId.get(component.id);
    if (component.kind !== 'control-plane' && component.kind !== 'worker') return component;
    if (twin?.kind !== component.kind || twin.version === component.version) return component;
    const { version: _, ...rest } = component;
    return (twin.version === undefined ? rest : { ...rest, version: twin.version }) as Component;
  });
}
