import { votersOf } from '../../../../design/graph/topology-index.ts';
import { addComponentToHost } from '../../../../design/commands/layers/grow.ts';
import { references } from '../../support/references.ts';
import { ruleOnDesign } from '../../support/rule-on.ts';
import { clusterSettings } from '../../../conditions/condition.ts';
import { nonEtcdDatastoreMessage } from '../../../../design/graph/sketch.ts';

/** Applies as soon as the design has a master, or an etcd cluster without voters. */
export const rule = ruleOnDesign({
  id: 'etcd/no-members',
  severity: 'error',
  title: 'No etcd member',
  says: {
    noCluster:
      'The design has {masters} {masters|master|masters} but no etcd member to store the cluster state.',
    noVoter: 'The etcd cluster “{cluster}” has no voting member, so it can never reach quorum.',
  },
  why: 'Kubernetes stores all its state in etcd. Without a voting member, etcd has no quorum and the API is unavailable.',
  remedy:
    'Put an etcd member on each of three masters, or add an external etcd cluster with three members.',
  weakPoint: 'setting',
  references: [references.kubeadmTopology, references.etcdFaqTolerance],
  wrong: (index) => {
    if (nonEtcdDatastoreMessage(index) !== undefined) return false;
    const { etcdClusters } = index.topology;
    const masters = index.controlPlanes;
    if (etcdClusters.length === 0 && masters.length > 0) {
      return { data: { masters: masters.length }, on: [clusterSettings, ...masters] };
    }
    return etcdClusters
      .filter((cluster) => votersOf(index, cluster).length === 0)
      .map((cluster) => ({ says: 'noVoter', data: { cluster: cluster.name }, on: [cluster] }));
  },
  fix: ({ controlPlanes }, _, { messageId }) =>
    messageId === 'noCluster' && {
      suggestion: 'Add a stacked etcd member on every master',
      edit: (draft) => {
        for (const { host } of controlPlanes) addComponentToHost(draft, host, 'etcd');
      },
    },
});
