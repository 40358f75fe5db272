import { expect } from 'vitest';
import type { EtcdCluster } from '../../../../design/model/topology.ts';
import {
  externalEtcd,
  toProgramOptions,
  stackedEtcdDesign,
} from '../../../../testing/designs/etcd-designs.ts';
import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { rule } from './removed-flag.ts';

const externalWithFlags = (version: string, values: Record<string, string>) =>
  externalEtcd({ version, options: toProgramOptions(values) });
const stackedWithFlags = (kubernetesVersion: string, values: Record<string, string>) =>
  stackedEtcdDesign({ options: toProgramOptions(values) }).cluster({ kubernetesVersion });
const expectFlags =
  (values: Record<string, string>) =>
  ({ etcdClusters: [cluster] }: { etcdClusters: EtcdCluster[] }) =>
    expect(cluster?.options).toEqual(toProgramOptions(values));

ruleTester(rule, {
  valid: [
    { name: '3.5 with the v2 API', topology: externalWithFlags('3.5.33', { 'enable-v2': 'true' }) },
    {
      name: '3.6 with an experimental flag',
      topology: externalWithFlags('3.6.14', { 'experimental-max-learners': '2' }),
    },
    {
      name: '3.7 with the current names',
      topology: externalWithFlags('3.7.1', { 'max-learners': '2' }),
    },
    {
      name: 'an experimental flag on masters whose kubeadm installs 3.6',
      topology: stackedWithFlags('1.36.8', { 'experimental-max-learners': '2' }),
    },
    {
      name: 'kubeadm with etcd 3.5',
      topology: stackedWithFlags('1.33.4', { 'enable-v2': 'false' }),
    },
    {
      name: 'a Kubernetes version with an unknown etcd version',
      topology: stackedWithFlags('1.49.0', { 'enable-v2': 'false' }),
    },
    { name: 'an invalid version', topology: externalWithFlags('newest', { proxy: 'on' }) },
  ],
  invalid: [
    {
      name: 'a flag that 3.6 removed, on masters',
      topology: stackedWithFlags('1.34.9', { 'enable-v2': 'false', 'snapshot-count': '5000' }),
      diagnostics: [
        {
          messageId: 'stops',
          severity: 'error',
          targets: ['etcd'],
          data: { options: 'enable-v2', version: '3.6.5' },
        },
      ],
      fix: 'suggestion',
      fixed: expectFlags({ 'snapshot-count': '5000' }),
    },
    {
      name: 'an experimental flag on masters whose kubeadm installs 3.7',
      topology: stackedWithFlags('1.37.1', { 'experimental-max-learners': '2' }),
      diagnostics: [{ messageId: 'stops', data: { version: '3.7.0' } }],
      fix: 'suggestion',
      fixed: expectFlags({ 'max-learners': '2' }),
    },
    {
      name: 'the old discovery service on masters whose kubeadm installs 3.7',
      topology: stackedWithFlags('1.37.1', {
        discovery: 'https://discovery.etcd.io/x',
        'max-learners': '2',
      }),
      diagnostics: [{ messageId: 'stops', data: { options: 'discovery', version: '3.7.0' } }],
      fix: 'suggestion',
      fixed: expectFlags({ 'max-learners': '2' }),
    },
    {
      name: 'a flag that 3.6 removed, in the environment',
      topology: externalWithFlags('3.6.14', { proxy: 'off', 'proxy-read-timeout': '0' }),
      diagnostics: [
        {
          messageId: 'ignored',
          severity: 'warning',
          data: { options: 'proxy, proxy-read-timeout', version: '3.6.14' },
        },
      ],
      fix: 'suggestion',
      fixed: expectFlags({}),
    },
    {
      name: 'a flag that 3.7 renamed',
      topology: externalWithFlags('3.7.1', {
        'experimental-warning-apply-duration': '200ms',
        'experimental-max-learners': '2',
        'max-learners': '3',
        'experimental-unheard-of': '1',
      }),
      diagnostics: [{ messageId: 'ignored' }],
      fix: 'suggestion',
      fixed: expectFlags({ 'max-learners': '3', 'warning-apply-duration': '200ms' }),
    },
    {
      name: 'a flag that became a feature gate, with the gates of the bundle',
      topology: externalWithFlags('3.7.1', { 'experimental-stop-grpc-service-on-defrag': 'true' }),
      diagnostics: [{ messageId: 'ignored' }],
      fix: 'suggestion',
      fixed: expectFlags({
        'feature-gates': 'InitialCorruptCheck=true,StopGRPCServiceOnDefrag=true',
      }),
    },
    {
      name: 'a flag that became a feature gate, with the gates of the user',
      topology: externalWithFlags('3.7.1', {
        'feature-gates': 'LeaseCheckpoint=true,InitialCorruptCheck=true',
        'experimental-initial-corrupt-check': 'false',
      }),
      diagnostics: [{ messageId: 'ignored' }],
      fix: 'suggestion',
      fixed: expectFlags({ 'feature-gates': 'LeaseCheckpoint=true,InitialCorruptCheck=false' }),
    },
  ],
});
