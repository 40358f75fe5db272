import { goodEtcd } from '../../../../design/model/releases/etcd.ts';
import { newKubernetesVersion } from '../../../../design/model/releases/newest.ts';
import { expect } from 'vitest';
import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import { rule } from './api-version.ts';

const withVersion = (kubernetesVersion: string) =>
  topology().cluster({ kubernetesVersion }).stacked(3).loadBalancers(2).vip('10.0.0.100');

ruleTester(rule, {
  valid: [
    { name: 'the first version with v1beta4', topology: withVersion('1.31.0') },
    { name: 'a minor version without a patch number', topology: withVersion('1.31') },
    { name: 'a future version', topology: withVersion('1.99.1') },
  ],
  invalid: [
    {
      name: '1.30',
      topology: withVersion('1.30.14'),
      diagnostics: [
        {
          messageId: 'old',
          severity: 'error',
          targets: ['cluster'],
          data: { version: '1.30.14', least: 31 },
        },
      ],
      fix: 'suggestion',
      fixed: ({ cluster }) => expect(cluster.kubernetesVersion).toBe(newKubernetesVersion),
    },
    {
      name: '1.9',
      topology: withVersion('1.9'),
      diagnostics: [{ messageId: 'old' }],
      fix: 'suggestion',
    },
    {
      name: '1.30 with an external etcd that newer kubeadm rejects',
      topology: topology()
        .cluster({ kubernetesVersion: '1.30.4' })
        .controlPlanes(3)
        .externalEtcd(3)
        .loadBalancers(2)
        .vip('10.0.0.100')
        .with(({ etcdClusters: [cluster] }) => {
          if (cluster) cluster.version = '3.5.10';
        }),
      diagnostics: [{ messageId: 'old' }],
      fix: 'suggestion',
      fixed: ({ etcdClusters: [cluster] }) => expect(cluster?.version).toBe(goodEtcd),
    },
    {
      name: '1.30 with a worker that would become too old',
      topology: withVersion('1.30.4').with(({ components, hosts: [first] }) => {
        components.push({
          kind: 'worker',
          id: 'w',
          name: 'w',
          host: first?.id ?? '',
          version: '1.29.3',
        });
      }),
      diagnostics: [{ messageId: 'old' }],
      fix: 'none',
    },
  ],
});
