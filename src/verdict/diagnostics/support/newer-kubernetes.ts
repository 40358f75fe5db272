import type { TopologyIndex } from '../../../design/graph/topology-index.ts';
import { goodEtcd, kubeadmRefusesEtcd } from '../../../design/model/releases/etcd.ts';
import { usualKubernetesVersion } from '../../../design/model/releases/installers.ts';
import type { RuleFix } from '../rule.ts';
import { unsupportedSkews } from './version-skew.ts';

/**
 * The fix that uses the Kubernetes version of new designs. If its kubeadm rejects the external etcd,
 * the fix upgrades etcd too.
 */
export function upgradeKubernetesFix(index: TopologyIndex): RuleFix {
  const wanted = usualKubernetesVersion(index.topology.cluster);
  const refused = index.topology.etcdClusters.filter(
    ({ placement, version }) => placement === 'external' && kubeadmRefusesEtcd(version, wanted),
  );
  return {
    suggestion:
      refused.length === 0
        ? 'Use Kubernetes {version}'
        : 'Use Kubernetes {version} and etcd {etcd}',
    data: { version: wanted, etcd: goodEtcd },
    edit: (draft) => {
      const patch = { kubernetesVersion: wanted };
      draft.run({ type: 'update-settings', part: 'cluster', patch });
      for (const { id } of refused) draft.patch('etcdClusters', id, { version: goodEtcd });
      if (unsupportedSkews(draft.index).length > unsupportedSkews(index).length) draft.refuse();
    },
  };
}
