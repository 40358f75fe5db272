import { expect } from 'vitest';
import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import { rule } from './quota-default.ts';

const withQuota = (quotaBackendBytes: number, memoryGiB?: number) =>
  topology()
    .stacked(3)
    .loadBalancers(2)
    .vip('10.0.0.100')
    .with(({ etcdClusters: [cluster], hosts }) => {
      if (cluster) cluster.quotaBackendBytes = quotaBackendBytes;
      for (const host of hosts) if (memoryGiB !== undefined) host.memoryGiB = memoryGiB;
    });

ruleTester(rule, {
  valid: [
    { name: '8 GiB', topology: withQuota(8_589_934_592) },
    { name: 'the size of the default, but set explicitly', topology: withQuota(2_147_483_648) },
    { name: 'an invalid size, so that 8 GiB is used', topology: withQuota(-1) },
    { name: 'a design without etcd', topology: topology().loadBalancers(2) },
  ],
  invalid: [
    {
      name: 'no quota',
      topology: withQuota(0),
      diagnostics: [{ messageId: 'unset', severity: 'info', targets: ['etcd'], data: { size: 2 } }],
      fix: 'suggestion',
      fixed: (design) => expect(design.etcdClusters[0]?.quotaBackendBytes).toBe(8_589_934_592),
    },
    {
      name: 'no quota, and memory for twice 5 GiB',
      topology: withQuota(0, 11.5),
      diagnostics: [{ messageId: 'unset' }],
      fix: 'suggestion',
      fixed: (design) => expect(design.etcdClusters[0]?.quotaBackendBytes).toBe(5 * 2 ** 30),
    },
    {
      name: 'no quota, and no memory for more than the default',
      topology: withQuota(0, 4),
      diagnostics: [{ messageId: 'unset' }],
      fix: 'none',
    },
  ],
});
