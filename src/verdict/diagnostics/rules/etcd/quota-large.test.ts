import { expect } from 'vitest';
import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import { rule } from './quota-large.ts';

const withQuota = (quotaBackendBytes: number) =>
  topology()
    .stacked(3)
    .loadBalancers(2)
    .vip('10.0.0.100')
    .with((design) => {
      const [cluster] = design.etcdClusters;
      if (cluster) cluster.quotaBackendBytes = quotaBackendBytes;
    });

ruleTester(rule, {
  valid: [
    { name: '8 GiB', topology: withQuota(8_589_934_592) },
    { name: 'the default of etcd', topology: withQuota(0) },
  ],
  invalid: [
    {
      name: 'one byte more',
      topology: withQuota(8_589_934_593),
      diagnostics: [
        { messageId: 'large', severity: 'warning', targets: ['etcd'], data: { size: 8.1 } },
      ],
      fix: 'suggestion',
      fixed: (design) => expect(design.etcdClusters[0]?.quotaBackendBytes).toBe(8_589_934_592),
    },
    {
      name: '16 GiB',
      topology: withQuota(17_179_869_184),
      diagnostics: [{ messageId: 'large', data: { size: 16 } }],
      fix: 'suggestion',
    },
  ],
});
