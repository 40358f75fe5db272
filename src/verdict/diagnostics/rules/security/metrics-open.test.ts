import { expect } from 'vitest';
import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import { rule } from './metrics-open.ts';

const withMetricsUrls = (...urls: string[]) =>
  topology()
    .controlPlanes(3)
    .externalEtcd(3)
    .with(({ etcdClusters: [cluster] }) => {
      cluster?.options.push(...urls.map((value) => ({ name: 'listen-metrics-urls', value })));
    });

ruleTester(rule, {
  valid: [
    { name: 'default settings', topology: topology().stacked(3).loadBalancers(2) },
    {
      name: 'metrics only on localhost',
      topology: topology().stacked(3).loadBalancers(2, { metrics: 'loopback' }),
    },
    {
      name: 'NGINX, which has none',
      topology: topology().stacked(3).loadBalancers(2, { metrics: 'any', software: 'nginx' }),
    },
    {
      name: 'etcd on loopback',
      topology: withMetricsUrls('http://127.0.0.1:2381,http://[::1]:2381'),
    },
    { name: 'etcd with TLS', topology: withMetricsUrls('https://10.0.0.14:2381') },
    {
      name: 'a flag that a later one overrides',
      topology: withMetricsUrls('http://0.0.0.0:2381', 'http://localhost:2381'),
    },
  ],
  invalid: [
    {
      name: 'a load balancer',
      topology: topology().stacked(3).loadBalancers(1, { metrics: 'any' }).vip('10.0.0.100'),
      diagnostics: [{ messageId: 'loadBalancer', severity: 'warning', targets: ['lb1'] }],
      fix: 'suggestion',
    },
    {
      name: 'etcd',
      topology: withMetricsUrls('http://127.0.0.1:2381, http://0.0.0.0:2381'),
      diagnostics: [
        { messageId: 'etcd', targets: ['etcd'], data: { urls: 'http://0.0.0.0:2381' } },
      ],
      fix: 'suggestion',
      fixed: ({ etcdClusters: [cluster] }) => expect(cluster?.options).toEqual([]),
    },
  ],
});
