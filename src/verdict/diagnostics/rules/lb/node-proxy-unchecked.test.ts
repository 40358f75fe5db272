import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import { rule } from './node-proxy-unchecked.ts';

ruleTester(rule, {
  valid: [
    { name: 'a check of /readyz', topology: topology().stacked(3).nodeProxy() },
    {
      name: 'NGINX, which cannot check',
      topology: topology().stacked(3).nodeProxy({ software: 'nginx', healthCheck: 'none' }),
    },
    { name: 'a single master', topology: topology().stacked(1).nodeProxy({ healthCheck: 'none' }) },
  ],
  invalid: [
    {
      name: 'no check',
      topology: topology().stacked(3).nodeProxy({ healthCheck: 'none', connectTimeout: 5 }),
      diagnostics: [
        { messageId: 'unchecked', severity: 'warning', targets: ['proxy'], data: { seconds: 5 } },
      ],
      fix: 'safe',
    },
  ],
});
