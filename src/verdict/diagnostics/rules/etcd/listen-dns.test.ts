import { expect } from 'vitest';
import { externalEtcd, toProgramOptions } from '../../../../testing/designs/etcd-designs.ts';
import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { rule } from './listen-dns.ts';

const withEtcdFlags = (values: Record<string, string>) =>
  externalEtcd({ options: toProgramOptions(values) });

ruleTester(rule, {
  valid: [
    { name: 'the URLs from the bundle', topology: externalEtcd() },
    {
      name: 'all addresses',
      topology: withEtcdFlags({ 'listen-peer-urls': 'https://0.0.0.0:2380' }),
    },
    { name: 'IPv6', topology: withEtcdFlags({ 'listen-client-urls': 'https://[::]:2379' }) },
    {
      name: 'localhost, which etcd accepts',
      topology: withEtcdFlags({ 'listen-metrics-urls': 'http://localhost:2381' }),
    },
    { name: 'a socket', topology: withEtcdFlags({ 'listen-client-urls': 'unix://etcd.sock:0' }) },
    {
      name: 'a host name in an advertised URL',
      topology: withEtcdFlags({ 'advertise-client-urls': 'https://etcd.example.internal:2379' }),
    },
  ],
  invalid: [
    {
      name: 'a host name',
      topology: withEtcdFlags({
        'listen-peer-urls': 'https://0.0.0.0:2380,https://etcd-1.example.internal:2380',
        'listen-metrics-urls': 'http://etcd-1:2381',
        'listen-client-urls': 'https://0.0.0.0:2379',
      }),
      diagnostics: [
        {
          messageId: 'name',
          severity: 'error',
          targets: ['etcd'],
          data: { option: 'listen-peer-urls', url: 'https://etcd-1.example.internal:2380' },
        },
      ],
      fix: 'suggestion',
      fixed: ({ etcdClusters: [cluster] }) =>
        expect(cluster?.options).toEqual(
          toProgramOptions({ 'listen-client-urls': 'https://0.0.0.0:2379' }),
        ),
    },
    {
      name: 'no host',
      topology: withEtcdFlags({ 'listen-client-urls': 'https://:2379' }),
      diagnostics: [{ messageId: 'name', data: { url: 'https://:2379' } }],
      fix: 'suggestion',
    },
  ],
});
