import { expect } from 'vitest';
import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import type { Topology } from '../../../../design/model/topology.ts';
import { rule } from './bind-address.ts';

const withBindAddress = (value: string) =>
  topology().cluster({ apiServerOptions: [{ name: 'bind-address', value }] });

type Options = 'apiServerOptions' | 'controllerManagerOptions' | 'schedulerOptions';
const withSharedFlag = (list: Options, name: string, value: string) =>
  topology().cluster({ [list]: [{ name, value }] });
const withEtcdListenUrl = (value: string) =>
  topology()
    .stacked(3)
    .with(({ etcdClusters }) => {
      etcdClusters[0]!.options = [{ name: 'listen-client-urls', value }];
    });

ruleTester(rule, {
  valid: [
    {
      name: 'the scheduler on loopback, as kubeadm sets it',
      topology: withSharedFlag('schedulerOptions', 'bind-address', '127.0.0.1').stacked(3),
    },
    {
      name: 'the only master with its own address',
      topology: withSharedFlag('controllerManagerOptions', 'bind-address', '10.0.0.11').stacked(1),
    },
    {
      name: 'another flag with the address of a master',
      topology: withSharedFlag(
        'apiServerOptions',
        'etcd-servers',
        'https://10.0.0.11:2379',
      ).stacked(3),
    },
    { name: 'etcd on loopback', topology: withEtcdListenUrl('https://127.0.0.1:2379') },
    { name: 'not set', topology: topology().stacked(3).kubeVip('10.0.0.100') },
    {
      name: 'all IPv4 addresses',
      topology: withBindAddress('0.0.0.0').stacked(3).kubeVip('10.0.0.100'),
    },
    { name: 'all addresses', topology: withBindAddress('::').stacked(3).kubeVip('10.0.0.100') },
    { name: 'an empty value', topology: withBindAddress('eth0').stacked(3).kubeVip('10.0.0.100') },
    { name: 'no master', topology: withBindAddress('127.0.0.1').workers(1) },
    {
      name: 'one master on its own address, with a check of the load balancer',
      topology: withBindAddress('10.0.0.11').stacked(1).loadBalancersOnMasters().vip('10.0.0.100'),
    },
    {
      name: 'one master that is checked by a load balancer on another host',
      topology: withBindAddress('10.0.0.11')
        .stacked(1)
        .loadBalancers(2)
        .vip('10.0.0.100', { check: 'api-server' }),
    },
  ],
  invalid: [
    ...(['controllerManagerOptions', 'schedulerOptions'] as const).map((list) => ({
      name: `the first master’s address in ${list}`,
      topology: withSharedFlag(list, 'bind-address', '10.0.0.11').stacked(3),
      diagnostics: [
        {
          messageId: 'shared',
          severity: 'error' as const,
          targets: ['cluster', 'host-m2', 'host-m3'],
        },
      ],
      fix: 'suggestion' as const,
      fixed: ({ cluster }: Topology) => expect(cluster[list]).toEqual([]),
    })),
    {
      name: 'one address that all API servers advertise',
      topology: withSharedFlag('apiServerOptions', 'advertise-address', '10.0.0.12').stacked(3),
      diagnostics: [{ messageId: 'advertised', targets: ['cluster', 'host-m1', 'host-m3'] }],
      fix: 'suggestion',
    },
    {
      name: 'servers of RKE2 that advertise their load balancer',
      topology: withSharedFlag('apiServerOptions', 'advertise-address', '10.0.0.100')
        .cluster({ installer: 'rke2' })
        .stacked(3),
      diagnostics: [{ messageId: 'front', severity: 'error' }],
      fix: 'suggestion',
    },
    {
      name: 'one address on which all stacked members listen',
      topology: withEtcdListenUrl('https://127.0.0.1:2379,https://10.0.0.11:2379'),
      diagnostics: [{ messageId: 'shared', targets: ['cluster', 'host-m2', 'host-m3'] }],
      fix: 'none',
    },
    {
      name: 'loopback',
      topology: withBindAddress('127.0.0.1').stacked(3).loadBalancers(2).vip('10.0.0.100'),
      diagnostics: [
        {
          messageId: 'loopback',
          severity: 'error',
          targets: ['cluster', 'host-m1', 'host-m2', 'host-m3'],
        },
      ],
      fix: 'suggestion',
      fixed: ({ cluster }) => expect(cluster.apiServerOptions).toEqual([]),
    },
    {
      name: 'the address of one of three masters',
      topology: withBindAddress('10.0.0.12').stacked(3).kubeVip('10.0.0.100'),
      diagnostics: [
        {
          messageId: 'elsewhere',
          severity: 'error',
          targets: ['cluster', 'host-m1', 'host-m3'],
          data: { address: '10.0.0.12', hosts: 'master-1, master-3' },
        },
      ],
      fix: 'suggestion',
    },
    {
      name: 'one master with kube-vip',
      topology: withBindAddress('10.0.0.11').stacked(1).kubeVip('10.0.0.100'),
      diagnostics: [{ messageId: 'local', severity: 'warning', targets: ['cluster', 'kube-vip'] }],
      fix: 'suggestion',
    },
    {
      name: 'one master that keepalived checks on the same host',
      topology: withBindAddress('10.0.0.11')
        .stacked(1)
        .loadBalancersOnMasters()
        .vip('10.0.0.100', { check: 'api-server' }),
      diagnostics: [{ messageId: 'local', targets: ['cluster', 'vip'] }],
      fix: 'suggestion',
    },
  ],
});
