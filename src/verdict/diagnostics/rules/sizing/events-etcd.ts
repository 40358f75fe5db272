import { optionValue } from '../../../../design/model/control-plane/control-plane-timers.ts';
import { nodeCount } from '../../support/node-count.ts';
import { ruleOnDesign } from '../../support/rule-on.ts';

const thresholds = {
  nodes: {
    value: 1000,
    about: { en: 'maximum number of nodes with events stored in the main etcd' },
  },
} as const;

export const rule = ruleOnDesign({
  id: 'sizing/events-etcd',
  severity: 'info',
  thresholds,
  title: 'Events in the main etcd',
  says: {
    events:
      'Events from {nodes} nodes are stored in the main etcd, where they can slow down other writes. Above {most} nodes, a separate etcd for events is recommended.',
  },
  why: 'In a large cluster, events are the most frequent and least important writes. In a separate etcd, they cannot slow down other writes.',
  remedy:
    'Run a second etcd for events (kube-apiserver flag etcd-servers-overrides), and turn on “Separate etcd for events” in the cluster settings.',
  field: 'eventsEtcd',
  references: [
    'Kubernetes, Considerations for large clusters, "etcd storage": https://kubernetes.io/docs/setup/best-practices/cluster-large/',
    'Kubespray, etcd_events_cluster_setup',
  ],
  wrong: (index) => {
    const nodes = nodeCount(index);
    const most = thresholds.nodes.value;
    const { eventsEtcd, apiServerOptions } = index.topology.cluster;
    const overridden = optionValue(apiServerOptions, 'etcd-servers-overrides') ?? '';
    const isApart = eventsEtcd === true || overridden.includes('/events#');
    return nodes > most && !isApart && { data: { nodes, most } };
  },
  // No fix, because a separate etcd for events is not part of the design.
  fix: null,
});
