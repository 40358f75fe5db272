import { expect } from 'vitest';
import { ruleTester } from '../../../../testing/rule-tester.ts';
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
      name: 'enough memory for 8 GiB and a master',
      topology: withMemory(stackedDesign(), { all: 14 }),
    },
    { name: 'enough memory for 8 GiB', topology: withMemory(withExternalEtcd(), { all: 10 }) },
    {
      name: 'enough memory for the default',
      topology: withMemory(withExternalEtcd(), { all: 4 }, 0),
    },
    {
      name: 'little memory on hosts without etcd',
      topology: withMemory(withExternalEtcd(), { 'host-m1': 4, 'host-lb1': 1 }),
    },
  ],
  invalid: [
    {
      name: 'hosts with memory for the database, but not for the master',
      topology: withMemory(stackedDesign(), { all: 13.9 }),
      diagnostics: [
        {
          messageId: 'tight',
          severity: 'warning',
          targets: ['etcd', 'host-m1', 'host-m2', 'host-m3'],
          data: { quota: 8, needed: 14, memory: 13.9 },
        },
      ],
      fix: 'suggestion',
      fixed: (design) => expect(design.etcdClusters[0]?.quotaBackendBytes).toBe(7 * 2 ** 30),
    },
    {
      name: 'one small host among three',
      topology: withMemory(withExternalEtcd(), { 'host-e2': 8, 'host-e3': 9, all: 16 }),
      diagnostics: [
        {
          messageId: 'tight',
          targets: ['etcd', 'host-e2', 'host-e3'],
          data: { host: 'etcd-2', needed: 10 },
        },
      ],
      fix: 'suggestion',
      fixed: (design) => expect(design.etcdClusters[0]?.quotaBackendBytes).toBe(6 * 2 ** 30),
    },
    {
      name: 'too little even for the default, so only more memory helps',
      topology: withMemory(withExternalEtcd(), { all: 3 }, 0),
      diagnostics: [{ messageId: 'tight', data: { quota: 2, needed: 4, memory: 3 } }],
      fix: 'none',
    },
  ],
});
