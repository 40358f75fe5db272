import { type Violation, nameList } from '../../../conditions/condition.ts';
import { removeEtcdFlagsFix } from '../../support/etcd-options.ts';
import { etcdFlagValueOf } from '../../../../design/model/control-plane/etcd-options.ts';
import { groupBy } from '../../../../design/model/utils/group-by.ts';
import { references } from '../../support/references.ts';
import { ruleOnDesign } from '../../support/rule-on.ts';

const OPTION = 'initial-cluster-token';

/**
 * etcd's default `initial-cluster-token`. It is accepted for stacked etcd, because kubeadm always
 * uses it.
 */
const DEFAULT_TOKEN = 'etcd-cluster';

export const rule = ruleOnDesign({
  id: 'etcd/token-reuse',
  severity: 'warning',
  title: 'etcd cluster token not unique',
  says: {
    default:
      '“{cluster}” uses the default token {token}. If another cluster uses it too, members could join the wrong cluster.',
    shared:
      '{clusters} have the same token {token}, so members of one could join the other by mistake.',
  },
  why: 'etcd derives cluster and member IDs from the token. If a new cluster reuses a token and an address, a member of the old cluster can be mistaken for one of its own.',
  remedy: 'Remove the token. The bundle then generates one for each cluster, based on its members.',
  field: 'options',
  references: [
    references.etcdClustering,
    'etcd FAQ, "What does “mismatch cluster ID” mean?": https://etcd.io/docs/v3.6/faq/',
  ],
  wrong: ({ topology }) => {
    const groups = groupBy(topology.etcdClusters, (cluster) => etcdFlagValueOf(cluster, OPTION));
    return [...groups].flatMap(([token, clusters]): Violation<'default' | 'shared'>[] => {
      const [first, ...others] = clusters;
      if (others.length > 0) {
        return [{ says: 'shared', data: { clusters: nameList(clusters), token }, on: clusters }];
      }
      if (token !== DEFAULT_TOKEN || first.placement === 'stacked') return [];
      return [{ says: 'default', data: { cluster: first.name, token }, on: [first] }];
    });
  },
  fix: ({ clusters }, _, { targets: [{ id }] }) => {
    const cluster = clusters.get(id);
    return cluster && removeEtcdFlagsFix(cluster, [OPTION]);
  },
});
