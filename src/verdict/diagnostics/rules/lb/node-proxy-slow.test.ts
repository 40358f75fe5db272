import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import { rule } from './node-proxy-slow.ts';

ruleTester(rule, {
  valid: [
    { name: 'the default', topology: topology().stacked(3).nodeProxy() },
    { name: 'a single master', topology: topology().stacked(1).nodeProxy({ connectTimeout: 30 }) },
  ],
  invalid: [
    {
      name: 'half a minute',
      topology: topology().stacked(3).nodeProxy({ connectTimeout: 30 }),
      diagnostics: [
        { messageId: 'slow', severity: 'warning', targets: ['proxy'], data: { seconds: 30 } },
      ],
      fix: 'safe',
    },
  ],
});
