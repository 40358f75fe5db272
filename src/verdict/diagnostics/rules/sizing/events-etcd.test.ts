import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import type { Cluster } from '../../../../design/model/topology.ts';
import { rule } from './events-etcd.ts';

const withSettings = (cluster: Partial<Cluster>) =>
  topology().cluster(cluster).controlPlanes(3).externalEtcd(3).loadBalancers(2).vip('10.0.0.100');

ruleTester(rule, {
  valid: [
    { name: 'as many nodes as in the design', topology: withSettings({}) },
    { name: '1000 nodes', topology: withSettings({ plannedNodes: 1000 }) },
    {
      name: 'a separate etcd for events',
      topology: withSettings({ plannedNodes: 5000, eventsEtcd: true }),
    },
    {
      name: 'a flag that sets a separate etcd',
      topology: withSettings({
        plannedNodes: 5000,
        apiServerOptions: [
          { name: 'etcd-servers-overrides', value: '/events#https://10.0.9.1:2379' },
        ],
      }),
    },
  ],
  invalid: [
    {
      name: '1001 nodes',
      topology: withSettings({ plannedNodes: 1001 }),
      diagnostics: [
        {
          messageId: 'events',
          severity: 'info',
          targets: ['cluster'],
          data: { nodes: 1001, most: 1000 },
        },
      ],
      fix: 'none',
    },
    {
      name: 'explicitly no separate etcd for events',
      topology: withSettings({ plannedNodes: 2000, eventsEtcd: false }),
      diagnostics: [{ messageId: 'events' }],
      fix: 'none',
    },
  ],
});
