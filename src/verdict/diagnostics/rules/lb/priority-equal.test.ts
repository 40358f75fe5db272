import { expect } from 'vitest';
import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import { rule } from './priority-equal.ts';

ruleTester(rule, {
  valid: [
    {
      name: 'different priorities',
      topology: topology().stacked(3).loadBalancers(3).vip('10.0.0.100'),
    },
    { name: 'no VIP', topology: topology().stacked(3).loadBalancers(2, { priority: 100 }) },
  ],
  invalid: [
    {
      name: 'two with the same priority',
      topology: topology().stacked(3).loadBalancers(2, { priority: 100 }).vip('10.0.0.100'),
      diagnostics: [
        {
          messageId: 'equal',
          severity: 'warning',
          targets: ['vip', 'lb1', 'lb2'],
          data: { priority: 100 },
        },
      ],
      fix: 'safe',
      fixed: (design) =>
        expect(
          design.components.flatMap((each) => (each.kind === 'load-balancer' ? each.priority : [])),
        ).toEqual([110, 100]),
    },
  ],
});
