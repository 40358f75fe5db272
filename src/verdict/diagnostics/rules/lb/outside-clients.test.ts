import { ruleTester } from '../../../../testing/rule-tester.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import { rule } from './outside-clients.ts';

ruleTester(rule, {
  valid: [
    {
      name: 'a load balancer for clients outside',
      topology: topology().stacked(3).nodeProxy().externalLoadBalancer(),
    },
    { name: 'a single master', topology: topology().stacked(1).nodeProxy() },
    { name: 'no proxy on the nodes', topology: topology().stacked(3) },
  ],
  invalid: [
    {
      name: 'no other endpoint',
      topology: topology().stacked(3).nodeProxy(),
      diagnostics: [
        {
          messageId: 'one',
          severity: 'info',
          targets: ['proxy', 'm1'],
          data: { master: 'master-1' },
        },
      ],
      fix: 'suggestion',
    },
  ],
});
