import { expect } from 'vitest';
import {
  externalEtcd,
  toProgramOptions,
  stackedEtcdDesign,
} from '../../../../testing/designs/etcd-designs.ts';
import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { rule } from './no-client-auth.ts';

const withEtcdFlags = (values: Record<string, string>) =>
  externalEtcd({ options: toProgramOptions(values) });

ruleTester(rule, {
  valid: [
    { name: 'the flags from the bundle', topology: externalEtcd() },
    { name: 'the flags from kubeadm', topology: stackedEtcdDesign() },
    {
      name: 'the same flags, set manually',
      topology: withEtcdFlags({ 'client-cert-auth': 'true' }),
    },
    {
      name: 'a flag set twice, on the second time',
      topology: externalEtcd({
        options: [
          { name: 'client-cert-auth', value: 'false' },
          { name: 'client-cert-auth', value: 'true' },
        ],
      }),
    },
  ],
  invalid: [
    {
      name: 'no client certificates',
      topology: withEtcdFlags({ 'client-cert-auth': 'false', 'snapshot-count': '5000' }),
      diagnostics: [
        {
          messageId: 'off',
          severity: 'error',
          targets: ['etcd'],
          data: { options: 'client-cert-auth' },
        },
      ],
      fix: 'suggestion',
      fixed: ({ etcdClusters: [cluster] }) =>
        expect(cluster?.options).toEqual(toProgramOptions({ 'snapshot-count': '5000' })),
    },
    {
      name: 'no certificates for clients or peers',
      topology: withEtcdFlags({ 'peer-client-cert-auth': ' 0 ', 'client-cert-auth': 'F' }),
      diagnostics: [
        { messageId: 'off', data: { options: 'client-cert-auth, peer-client-cert-auth' } },
      ],
      fix: 'suggestion',
    },
  ],
});
