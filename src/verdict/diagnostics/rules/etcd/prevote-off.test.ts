import { externalEtcd, toProgramOptions } from '../../../../testing/designs/etcd-designs.ts';
import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { rule } from './prevote-off.ts';

const withPreVote = (value: string, version = '3.6.14') =>
  externalEtcd({ version, options: toProgramOptions({ 'pre-vote': value }) });

ruleTester(rule, {
  valid: [
    { name: '3.4 (the bundle turns it on)', topology: externalEtcd({ version: '3.4.45' }) },
    { name: 'the default of 3.6', topology: externalEtcd() },
    { name: 'turned on manually', topology: withPreVote('true', '3.4.45') },
  ],
  invalid: [
    {
      name: 'off in 3.4',
      topology: withPreVote('false', '3.4.45'),
      diagnostics: [{ messageId: 'off', severity: 'warning', targets: ['etcd'] }],
      fix: 'suggestion',
    },
    {
      name: 'turned off in a newer version',
      topology: withPreVote('False'),
      diagnostics: [{ messageId: 'off' }],
      fix: 'suggestion',
    },
  ],
});
