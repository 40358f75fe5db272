import { expect } from 'vitest';
import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { topology, type TopologyBuilder } from '../../../../testing/topology-builder.ts';
import { rule } from './quota-memory.ts';

const withMemory = (design: TopologyBuilder, sizes: Record<string, number>, quota?: number) =>
  design.with(({ hosts, etcdClusters: [cluster] }) => {
    for (const host of hosts) {
      const size = sizes[host.id] ?? sizes['all'];
      if (size !== undefined) host.memoryGiB = size;
    }
    if (cluster && quota !== undefined) cluster.quotaBackendBytes = quota;
  });
const stackedDesign = () => topology().stacked(3).loadBalancers(2).vip('10.0.0.100');
const withExternalEtcd = () => topology().controlPlanes(3).externalEtcd(3).loadBalancers(2);

ruleTester(rule, {
  valid: [
    { name: 'unknown memory', topology: stackedDesign() },
    {
      name: 'masters with as much memory as the quota',
      topology: withMemory(stackedDesign(), { all: 8 }),
    },
    { name: 'enough memory for 8 GiB', topology: withMemory(withExternalEtcd(), { all: 8 }) },
    {
      name: 'enough memory for the default',
      topology: withMemory(withExternalEtcd(), { all: 2 }, 0),
    },
    {
      name: 'little memory on hosts without etcd',
      topology: withMemory(withExternalEtcd(), { 'host-m1': 4, 'host-lb1': 1 }),
    },
  ],
  invalid: [
    {
      name: 'masters with less memory than the quota',
      topology: withMemory(stackedDesign(), { all: 4 }),
      diagnostics: [
        {
          messageId: 'tight',
          severity: 'warning',
          targets: ['etcd', 'host-m1', 'host-m2', 'host-m3'],
          data: { quota: 8, memory: 4 },
        },
      ],
      fix: 'suggestion',
      fixed: (design) => expect(design.etcdClusters[0]?.quotaBackendBytes).toBe(2 * 2 ** 30),
    },
    {
      name: 'one small host among three',
      topology: withMemory(withExternalEtcd(), { 'host-e2': 6, 'host-e3': 7.9, all: 16 }),
      diagnostics: [
        {
          messageId: 'tight',
          targets: ['etcd', 'host-e2', 'host-e3'],
          data: { host: 'etcd-2', memory: 6 },
        },
      ],
      fix: 'suggestion',
      fixed: (design) => expect(design.etcdClusters[0]?.quotaBackendBytes).toBe(3 * 2 ** 30),
    },
    {
      name: 'too little even for the default, so only more memory helps',
      topology: withMemory(withExternalEtcd(), { all: 1.5 }, 0),
      diagnostics: [{ messageId: 'tight', data: { quota: 2, memory: 1.5 } }],
      fix: 'none',
    },
  ],
});
