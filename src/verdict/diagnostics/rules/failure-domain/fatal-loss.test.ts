import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import { rule } from './fatal-loss.ts';

ruleTester(rule, {
  valid: [
    {
      name: 'a design that survives any one host',
      topology: topology().stacked(3).loadBalancers(2).vip('10.0.0.100'),
    },
  ],
  invalid: [
    {
      name: 'a design that fails with its only load balancer',
      topology: topology().stacked(3).loadBalancers(1).vip('10.0.0.100'),
      diagnostics: [{ messageId: 'loss', severity: 'info' }],
      fix: 'none',
    },
    {
      name: 'an accepted loss, which has its own note',
      topology: topology()
        .stacked(1)
        .with(({ checks }) => {
          checks.waivers = [
            { rule: rule.id, element: 'host-m1', severity: 'off', reason: 'A lab' },
          ];
        }),
      diagnostics: [{ messageId: 'loss' }, { messageId: 'accepted', targets: ['host-m1'] }],
      fix: 'none',
    },
  ],
});
