import { expect } from 'vitest';
import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import { rule } from './weight-too-small.ts';

const withVip = (checkWeight: number, ...priorities: number[]) =>
  topology()
    .stacked(3)
    .loadBalancers(priorities.length)
    .vip('10.0.0.100', { preempt: true, checkWeight })
    .with((design) => {
      const balancers = design.components.filter((each) => each.kind === 'load-balancer');
      for (const [n, each] of balancers.entries()) each.priority = priorities[n] ?? 100;
    });

ruleTester(rule, {
  valid: [
    { name: 'a weight of −2 between 101 and 100', topology: withVip(-2, 101, 100) },
    { name: 'a weight of +2 between 101 and 100', topology: withVip(2, 101, 100) },
    { name: 'a weight above the priority difference', topology: withVip(-30, 110, 100, 90) },
    { name: 'no weight', topology: withVip(0, 150, 100) },
    {
      name: 'no preemption (reported by another rule)',
      topology: topology().stacked(3).loadBalancers(2).vip('10.0.0.100', { checkWeight: -2 }),
    },
    {
      name: 'no check',
      topology: topology()
        .stacked(3)
        .loadBalancers(2)
        .vip('10.0.0.100', { preempt: true, checkWeight: -2, check: 'none' }),
    },
  ],
  invalid: [
    {
      name: 'a weight of +2 between 150 and 100',
      topology: withVip(2, 150, 100),
      diagnostics: [
        {
          messageId: 'small',
          severity: 'error',
          targets: ['vip', 'lb1', 'lb2'],
          data: { weight: 2, gap: 50 },
        },
      ],
      fix: 'safe',
      fixed: ({ endpoints: [endpoint] }) => expect(endpoint).toMatchObject({ checkWeight: 60 }),
    },
    {
      name: 'a weight that makes the priorities equal',
      topology: withVip(-10, 110, 100),
      diagnostics: [{ messageId: 'small' }],
      fix: 'safe',
      fixed: ({ endpoints: [endpoint] }) => expect(endpoint).toMatchObject({ checkWeight: -20 }),
    },
    {
      name: 'a priority difference too large for any weight',
      topology: withVip(-10, 254, 3),
      diagnostics: [{ messageId: 'small', data: { gap: 251 } }],
      fix: 'none',
    },
  ],
});
