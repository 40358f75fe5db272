import { expect } from 'vitest';
import type { Topology } from '../../../../design/model/topology.ts';
import { externalEtcd, stackedEtcdDesign } from '../../../../testing/designs/etcd-designs.ts';
import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { newestEtcdPatch } from '../../../../design/model/releases/etcd.ts';
import { rule } from './upgrade-path.ts';

const externalUpgrade = (runningVersion: string, version: string) =>
  externalEtcd({ runningVersion, version });
const stackedUpgrade = (runningVersion: string, kubernetesVersion: string) =>
  stackedEtcdDesign({ runningVersion }).cluster({ kubernetesVersion });
const expectNewestPatch =
  (minor: number) =>
  ({ etcdClusters: [cluster] }: Topology) =>
    expect(cluster?.version).toBe(newestEtcdPatch(minor));

ruleTester(rule, {
  valid: [
    { name: 'a new cluster', topology: externalEtcd() },
    {
      name: 'one minor version up from a safe version',
      topology: externalUpgrade('3.5.32', '3.6.14'),
    },
    { name: 'the next minor version', topology: externalUpgrade('v3.6.11', '3.7.1') },
    { name: 'a patch release', topology: externalUpgrade('3.6.1', '3.6.14') },
    { name: '3.4 to 3.5', topology: externalUpgrade('3.4.45', '3.5.33') },
    { name: 'the same version', topology: externalUpgrade('3.5.9', '3.5.9') },
    { name: 'one minor version down', topology: externalUpgrade('3.6.14', '3.5.33') },
    {
      name: 'a minor version without a patch number, which may be the latest',
      topology: externalUpgrade('3.5', '3.6.14'),
    },
    { name: 'an invalid version', topology: externalUpgrade('latest', '3.6.14') },
    { name: 'masters that keep 3.5', topology: stackedUpgrade('3.5.15', '1.33.9') },
  ],
  invalid: [
    {
      name: '3.5, too old for 3.6',
      topology: externalUpgrade('3.5.31', '3.6.14'),
      diagnostics: [
        {
          messageId: 'patch',
          severity: 'error',
          targets: ['etcd'],
          data: { running: '3.5.31', version: '3.6.14', least: '3.5.32' },
        },
      ],
      fix: 'suggestion',
      fixed: expectNewestPatch(5),
    },
    {
      name: '3.6, too old for 3.7',
      topology: externalUpgrade('3.6.10', '3.7.1'),
      diagnostics: [{ messageId: 'patch', data: { least: '3.6.11' } }],
      fix: 'suggestion',
      fixed: expectNewestPatch(6),
    },
    {
      name: 'two minor versions at once',
      topology: externalUpgrade('3.4.45', '3.6.14'),
      diagnostics: [{ messageId: 'skips', severity: 'error' }],
      fix: 'suggestion',
      fixed: expectNewestPatch(5),
    },
    {
      name: 'two minor versions at once from a safe version',
      topology: externalUpgrade('3.5.33', '3.7.1'),
      diagnostics: [{ messageId: 'skips' }],
      fix: 'suggestion',
      fixed: expectNewestPatch(6),
    },
    {
      name: 'two minor versions at once from a version that needs a patch first',
      topology: externalUpgrade('3.5.9', '3.7.1'),
      diagnostics: [{ messageId: 'skips' }],
      fix: 'suggestion',
      fixed: expectNewestPatch(5),
    },
    {
      name: 'an unknown version',
      topology: externalUpgrade('3.3.10', '3.5.33'),
      diagnostics: [{ messageId: 'skips' }],
      fix: 'none',
    },
    {
      name: 'masters with a kubeadm that installs 3.6',
      topology: stackedUpgrade('3.5.21', '1.34.9'),
      diagnostics: [
        { messageId: 'patch', data: { running: '3.5.21', version: '3.6.5', least: '3.5.24' } },
      ],
      fix: 'none',
    },
    {
      name: 'masters with the newest etcd that kubeadm installs of 3.5',
      topology: stackedUpgrade('3.5.24', '1.34.9'),
      diagnostics: [{ messageId: 'kubeadm', severity: 'warning', data: { least: '3.5.32' } }],
      fix: 'none',
    },
    {
      name: 'masters with the newest etcd that kubeadm installs of 3.6',
      topology: stackedUpgrade('3.6.8', '1.37.4'),
      diagnostics: [
        {
          messageId: 'kubeadm',
          severity: 'warning',
          data: { running: '3.6.8', version: '3.7.0', least: '3.6.11' },
        },
      ],
      fix: 'none',
    },
  ],
});
