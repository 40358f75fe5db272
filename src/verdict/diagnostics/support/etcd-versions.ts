import type { TopologyIndex } from '../../../design/graph/topology-index.ts';
import { goodEtcd } from '../../../design/model/releases/etcd.ts';
import { parseRelease, type Release } from '../../../design/model/releases/release.ts';
import type { RuleFix } from '../rule.ts';

/** The Kubernetes version of the cluster. Undefined if it is not a version. */
export function knownKubernetesVersion({ topology }: TopologyIndex): Release | undefined {
  return parseRelease(topology.cluster.kubernetesVersion);
}

export const goodEtcdFix: RuleFix = {
  suggestion: 'Use etcd {version}',
  data: { version: goodEtcd },
  patch: { version: goodEtcd },
};
