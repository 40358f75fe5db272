import { expect, it } from 'vitest';
import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import { rule } from './etcd-host.ts';

interface Size {
  readonly cpus?: number;
  readonly memoryGiB?: number;
}

const withEtcdHostSize = (size: Size, plannedNodes?: number) =>
  topology()
    .cluster(plannedNodes === undefined ? {} : { plannedNodes })
    .controlPlanes(3)
    .externalEtcd(3)
    .loadBalancers(2)
    .vip('10.0.0.100')
    .with(({ hosts }) => {
      const host = hosts.find(({ id }) => id === 'host-e2');
      if (host) Object.assign(host, size);
    });

ruleTester(rule, {
  valid: [
    { name: 'hosts of unknown size', topology: withEtcdHostSize({}, 5000) },
    { name: 'enough for few nodes', topology: withEtcdHostSize({ cpus: 2, memoryGiB: 8 }) },
    { name: 'enough for 50 nodes', topology: withEtcdHostSize({ cpus: 2, memoryGiB: 8 }, 50) },
    { name: 'enough for 250 nodes', topology: withEtcdHostSize({ cpus: 4, memoryGiB: 16 }, 250) },
    { name: 'enough for 1000 nodes', topology: withEtcdHostSize({ cpus: 8, memoryGiB: 32 }, 1000) },
    {
      name: 'enough for any number',
      topology: withEtcdHostSize({ cpus: 16, memoryGiB: 64 }, 5000),
    },
    { name: 'only CPUs set, and enough', topology: withEtcdHostSize({ cpus: 4 }, 51) },
    {
      name: 'a stacked master that kubeadm rejects (reported by another rule)',
      topology: topology()
        .stacked(3)
        .with(({ hosts: [first] }) => {
          if (first) Object.assign(first, { cpus: 1, memoryGiB: 4 });
        }),
    },
    {
      name: 'a small host without etcd',
      topology: withEtcdHostSize({}).with(({ hosts: [first] }) => {
        if (first) Object.assign(first, { cpus: 2, memoryGiB: 2 });
      }),
    },
  ],
  invalid: [
    {
      name: 'too few CPUs for 51 nodes',
      topology: withEtcdHostSize({ cpus: 2, memoryGiB: 16 }, 51),
      diagnostics: [
        {
          messageId: 'cpus',
          severity: 'warning',
          targets: ['host-e2', 'e2'],
          data: { host: 'etcd-2', cpus: 2, nodes: 51, neededCpus: 4 },
        },
      ],
      fix: 'none',
    },
    {
      name: 'too little memory',
      topology: withEtcdHostSize({ memoryGiB: 4 }),
      diagnostics: [{ messageId: 'memory', data: { memory: 4, nodes: 3, neededMemory: 8 } }],
      fix: 'none',
    },
    {
      name: 'too few CPUs and too little memory for more than 1000 nodes',
      topology: withEtcdHostSize({ cpus: 8, memoryGiB: 32 }, 1001),
      diagnostics: [{ messageId: 'both', data: { neededCpus: 16, neededMemory: 64 } }],
      fix: 'none',
    },
  ],
});

it('has limits for every number of nodes', () => {
  const { thresholds = {} } = rule;
  expect(Object.values(thresholds).map(({ value }) => value)).toEqual([2, 8, 4, 16, 8, 32, 16, 64]);
  expect(thresholds['largeMemory']?.about.en).toBe('memory per etcd host, for up to 1000 nodes');
  expect(thresholds['xLargeCpus']?.about.en).toBe('CPUs per etcd host, for more than 1000 nodes');
});
