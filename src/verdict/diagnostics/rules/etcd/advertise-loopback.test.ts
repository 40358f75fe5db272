import { topology } from '../../../../testing/topology-builder.ts';
import {
  externalEtcd,
  toProgramOptions,
  stackedEtcdDesign,
  withEtcdClusterPatch,
} from '../../../../testing/designs/etcd-designs.ts';
import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { rule } from './advertise-loopback.ts';

const withClientUrl = (url: string) => ({
  options: toProgramOptions({ 'advertise-client-urls': url }),
});

ruleTester(rule, {
  valid: [
    { name: 'the URLs from the bundle', topology: externalEtcd() },
    {
      name: 'a host name',
      topology: externalEtcd(withClientUrl('https://etcd.example.internal:2379')),
    },
    {
      name: 'a host name that only starts like an address',
      topology: externalEtcd(withClientUrl('https://127.example.internal:2379')),
    },
    {
      name: 'all addresses in the listen URLs',
      topology: externalEtcd({
        options: toProgramOptions({ 'listen-client-urls': 'https://0.0.0.0:2379' }),
      }),
    },
    {
      name: 'a single stacked member',
      topology: withEtcdClusterPatch(
        topology().stacked(1),
        withClientUrl('https://127.0.0.1:2379'),
      ),
    },
  ],
  invalid: [
    {
      name: 'loopback',
      topology: externalEtcd(withClientUrl('https://127.0.0.1:2379')),
      diagnostics: [
        {
          messageId: 'own',
          severity: 'error',
          targets: ['etcd'],
          data: { option: 'advertise-client-urls', url: 'https://127.0.0.1:2379' },
        },
      ],
      fix: 'suggestion',
    },
    {
      name: 'all addresses in the peer URLs',
      topology: stackedEtcdDesign({
        options: toProgramOptions({ 'initial-advertise-peer-urls': 'https://[::]:2380' }),
      }),
      diagnostics: [{ messageId: 'own', data: { option: 'initial-advertise-peer-urls' } }],
      fix: 'suggestion',
    },
    {
      name: 'the peer URL of a single stacked member',
      topology: withEtcdClusterPatch(topology().stacked(1), {
        options: toProgramOptions({ 'initial-advertise-peer-urls': 'https://127.0.0.1:2380' }),
      }),
      diagnostics: [{ messageId: 'alone', severity: 'warning', targets: ['etcd'] }],
      fix: 'suggestion',
    },
  ],
});
