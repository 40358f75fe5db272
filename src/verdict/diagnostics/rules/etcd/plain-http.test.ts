import { limits } from '../../../../design/model/schema/primitives.ts';
import { expect } from 'vitest';
import {
  externalEtcd,
  toProgramOptions,
  stackedEtcdDesign,
} from '../../../../testing/designs/etcd-designs.ts';
import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { rule } from './plain-http.ts';

const withEtcdFlags = (values: Record<string, string>) =>
  externalEtcd({ options: toProgramOptions(values) });

ruleTester(rule, {
  valid: [
    { name: 'the URLs from the bundle', topology: externalEtcd() },
    {
      name: 'metrics on loopback',
      topology: withEtcdFlags({ 'listen-metrics-urls': 'http://127.0.0.1:2381' }),
    },
    {
      name: 'https',
      topology: withEtcdFlags({
        'listen-client-urls': 'https://10.0.0.14:2379,https://127.0.0.1:2379',
      }),
    },
    { name: 'an empty URL list', topology: withEtcdFlags({ 'listen-client-urls': 'http' }) },
  ],
  invalid: [
    {
      name: 'clients on loopback in addition to HTTPS',
      topology: withEtcdFlags({
        'listen-client-urls': 'https://10.0.0.14:2379,http://127.0.0.1:2379',
        'snapshot-count': '5000',
      }),
      diagnostics: [
        {
          messageId: 'plain',
          severity: 'error',
          targets: ['etcd'],
          data: { options: 'listen-client-urls' },
        },
      ],
      fix: 'suggestion',
      fixed: ({ etcdClusters: [cluster] }) =>
        expect(cluster?.options).toEqual(
          toProgramOptions({
            'listen-client-urls': 'https://10.0.0.14:2379,https://127.0.0.1:2379',
            'snapshot-count': '5000',
          }),
        ),
    },
    {
      name: 'peers, in every flag for their URLs',
      topology: stackedEtcdDesign({
        options: toProgramOptions({
          'listen-peer-urls': 'HTTP://0.0.0.0:2380',
          'initial-cluster':
            'master-1=http://10.0.0.11:2380,master-2=http://10.0.0.12:2380,master-3=http://10.0.0.13:2380',
        }),
      }),
      diagnostics: [{ messageId: 'plain', data: { options: 'listen-peer-urls, initial-cluster' } }],
      fix: 'suggestion',
    },
    {
      name: 'a value that is too long for another letter',
      topology: withEtcdFlags({
        'listen-peer-urls': 'http://0.0.0.0:2380,'.padEnd(limits.text, 'x'),
      }),
      diagnostics: [{ messageId: 'plain' }],
      fix: 'none',
    },
  ],
});
