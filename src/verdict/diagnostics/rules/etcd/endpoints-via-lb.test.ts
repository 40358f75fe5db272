import { expect } from 'vitest';
import { externalEtcd, stackedEtcdDesign } from '../../../../testing/designs/etcd-designs.ts';
import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import { rule } from './endpoints-via-lb.ts';

const withEtcdServers = (value: string, design = externalEtcd()) =>
  design.cluster({
    apiServerOptions: [
      { name: 'etcd-servers', value },
      { name: 'v', value: '2' },
    ],
  });

ruleTester(rule, {
  valid: [
    { name: 'the flag as kubeadm sets it', topology: externalEtcd() },
    {
      name: 'the members, set manually',
      topology: withEtcdServers('https://10.0.0.14:2379,https://10.0.0.15:2379'),
    },
    { name: 'an unknown name', topology: withEtcdServers('https://etcd.example.internal:2379') },
    {
      name: 'a member on the host of a load balancer',
      topology: withEtcdServers(
        'https://10.0.0.11:2379',
        topology().stacked(3).loadBalancersOnMasters(),
      ),
    },
    {
      name: 'an endpoint without an address',
      topology: withEtcdServers('https://:2379', topology().stacked(3).loadBalancers(2).vip('')),
    },
  ],
  invalid: [
    {
      name: 'the VIP',
      topology: withEtcdServers('https://10.0.0.100:2379'),
      diagnostics: [
        {
          messageId: 'via',
          severity: 'warning',
          targets: ['cluster', 'vip'],
          data: { url: 'https://10.0.0.100:2379', name: 'vip' },
        },
      ],
      fix: 'suggestion',
      fixed: ({ cluster }) => expect(cluster.apiServerOptions).toEqual([{ name: 'v', value: '2' }]),
    },
    {
      name: 'the name of a load balancer',
      topology: withEtcdServers('https://LB-1:2379', stackedEtcdDesign()),
      diagnostics: [{ messageId: 'via', targets: ['cluster', 'lb1'] }],
      fix: 'suggestion',
    },
  ],
});
