import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import { rule } from './node-proxy-port.ts';

ruleTester(rule, {
  valid: [
    { name: 'the port of the masters', topology: topology().stacked(3).nodeProxy() },
    {
      name: 'the same other port',
      topology: topology().cluster({ apiServerPort: 7443 }).stacked(3).nodeProxy({ port: 7443 }),
    },
  ],
  invalid: [
    {
      name: 'another port',
      topology: topology().stacked(3).nodeProxy({ port: 7443 }),
      diagnostics: [
        {
          messageId: 'differ',
          severity: 'warning',
          targets: ['proxy'],
          data: { port: 7443, masters: 6443 },
        },
      ],
      fix: 'safe',
    },
  ],
});
