import { expect } from 'vitest';
import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import { goodEtcd } from '../../../../design/model/releases/etcd.ts';
import { rule } from './kubeadm-min-version.ts';

const withExternalEtcd = (version: string, kubernetesVersion: string) =>
  topology()
    .cluster({ kubernetesVersion })
    .controlPlanes(3)
    .externalEtcd(3)
    .loadBalancers(2)
    .vip('10.0.0.100')
    .with(({ etcdClusters: [cluster] }) => {
      if (cluster) cluster.version = version;
    });

const validCase = (version: string, kubernetesVersion: string) => ({
  name: `etcd ${version} with Kubernetes ${kubernetesVersion}`,
  topology: withExternalEtcd(version, kubernetesVersion),
});

const invalidCase = (version: string, kubernetesVersion: string, least: string) => ({
  ...validCase(version, kubernetesVersion),
  diagnostics: [
    {
      messageId: 'old',
      severity: 'error' as const,
      targets: ['etcd'],
      data: { version, kubernetes: kubernetesVersion, least },
    },
  ],
  fix: 'suggestion' as const,
  fixed: ({ etcdClusters: [cluster] }: ReturnType<ReturnType<typeof topology>['build']>) =>
    expect(cluster?.version).toBe(goodEtcd),
});

ruleTester(rule, {
  valid: [
    validCase('3.5.11', '1.31.13'),
    validCase('3.5.24', '1.31.14'),
    validCase('3.5.11', '1.32.9'),
    validCase('3.5.24', '1.32.10'),
    validCase('3.5.11', '1.33.5'),
    validCase('3.5.24', '1.33.6'),
    validCase('3.5.21', '1.34.1'),
    validCase('3.5.24', '1.34.2'),
    validCase('3.5.24', '1.35.0'),
    validCase('3.6.4', '1.35.0'),
    validCase('3.5.24', '1.37.1'),
    // Unknown versions are not reported: a version without a patch number, or an unlisted minor
    // version.
    validCase('3.5', '1.34.9'),
    validCase('3.5.21', '1.34'),
    validCase('3.4.20', '1.30.4'),
    validCase('3.4.20', '1.49.0'),
    validCase('latest', '1.34.9'),
    {
      name: 'stacked etcd, whose version kubeadm chooses',
      topology: topology()
        .stacked(3)
        .with(({ etcdClusters: [cluster] }) => {
          if (cluster) cluster.version = '3.4.20';
        }),
    },
  ],
  invalid: [
    invalidCase('3.5.10', '1.31.13', '3.5.11'),
    invalidCase('3.5.23', '1.31.14', '3.5.24'),
    invalidCase('3.5.10', '1.32.9', '3.5.11'),
    invalidCase('3.5.23', '1.32.10', '3.5.24'),
    invalidCase('3.5.10', '1.33.5', '3.5.11'),
    invalidCase('3.5.23', '1.33.6', '3.5.24'),
    invalidCase('3.5.20', '1.34.1', '3.5.21'),
    invalidCase('3.5.23', '1.34.2', '3.5.24'),
    invalidCase('v3.5.23', '1.35.1', '3.5.24'),
    invalidCase('3.5.23', '1.36.0', '3.5.24'),
    invalidCase('3.5.23', '1.37.1', '3.5.24'),
    invalidCase('3.4.45', '1.34.9', '3.5.24'),
    invalidCase('3.4', '1.34', '3.5.21'),
  ],
});
