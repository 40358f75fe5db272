import { expect } from 'vitest';
import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import { goodEtcd } from '../../../../design/model/releases/etcd.ts';
import { rule } from './version-eol.ts';

const withExternalEtcd = (version: string, kubernetesVersion = '1.30.4') =>
  topology()
    .cluster({ kubernetesVersion })
    .controlPlanes(3)
    .externalEtcd(3)
    .loadBalancers(2)
    .vip('10.0.0.100')
    .with(({ etcdClusters: [cluster] }) => {
      if (cluster) cluster.version = version;
    });

ruleTester(rule, {
  valid: [
    { name: '3.5', topology: withExternalEtcd('3.5.0') },
    { name: '3.6', topology: withExternalEtcd('3.6.14') },
    { name: 'an invalid version', topology: withExternalEtcd('3.x') },
    {
      name: 'a version that kubeadm rejects anyway',
      topology: withExternalEtcd('3.4.45', '1.34.9'),
    },
    {
      name: 'stacked etcd, whose version kubeadm chooses',
      topology: topology()
        .cluster({ kubernetesVersion: '1.30.4' })
        .stacked(3)
        .with(({ etcdClusters: [cluster] }) => {
          if (cluster) cluster.version = '3.4.20';
        }),
    },
  ],
  invalid: [
    {
      name: 'the last 3.4 version',
      topology: withExternalEtcd('v3.4.45'),
      diagnostics: [
        {
          messageId: 'ended',
          severity: 'warning',
          targets: ['etcd'],
          data: { version: 'v3.4.45' },
        },
      ],
      fix: 'suggestion',
      fixed: ({ etcdClusters: [cluster] }) => expect(cluster?.version).toBe(goodEtcd),
    },
  ],
});
