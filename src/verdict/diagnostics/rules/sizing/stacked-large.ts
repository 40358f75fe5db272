import { manyNodes } from '../../../../design/model/control-plane/etcd-settings.ts';
import { nodeCount } from '../../support/node-count.ts';
import { references } from '../../support/references.ts';
import { ruleOnEtcd } from '../../support/rule-on.ts';

const thresholds = {
  nodes: { value: manyNodes, about: { en: 'maximum number of nodes with stacked etcd' } },
} as const;

/** Reports nothing if every member has a dedicated disk, which is the other remedy. */
export const rule = ruleOnEtcd({
  id: 'sizing/stacked-large',
  severity: 'info',
  thresholds,
  title: 'Stacked etcd in a large cluster',
  says: {
    large:
      'With {nodes} nodes, “{cluster}” shares its hosts with busy API servers. Above {most} nodes, consider dedicated etcd hosts, or a dedicated disk for each member.',
  },
  why: 'API servers use CPU, memory and disk in bursts. If a burst delays etcd’s writes, etcd can lose its leader. The larger the cluster, the more often this happens.',
  remedy:
    'Put etcd on dedicated hosts. Alternatively, give each member a dedicated disk, and record the disk in that host’s properties.',
  references: [
    references.kubeadmTopology,
    'etcd, Hardware recommendations, "Disks": https://etcd.io/docs/v3.6/op-guide/hardware/',
    'Judgement: 250 nodes is where the examples of etcd go from medium to large, and no limit of Kubernetes',
  ],
  wrong: ({ placement, members }, { index }) => {
    const nodes = nodeCount(index);
    const most = thresholds.nodes.value;
    const sharesDisk = members.some(({ component }) => {
      const host = index.hosts.get(index.components.get(component)?.host ?? '');
      return host !== undefined && host.etcdDisk !== 'dedicated';
    });
    return nodes > most && placement === 'stacked' && sharesDisk && { data: { nodes, most } };
  },
  // No fix, because the user must choose between new hosts and new disks.
  fix: null,
});
