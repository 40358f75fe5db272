import { expect } from 'vitest';
import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import type { VipEndpoint } from '../../../../design/model/topology.ts';
import { rule } from './nopreempt-weight.ts';

const withVip = (patch: Partial<VipEndpoint>, balancers = 2) =>
  topology().stacked(3).loadBalancers(balancers).vip('10.0.0.100', patch);

ruleTester(rule, {
  valid: [
    { name: 'BACKUP with nopreempt and without a weight', topology: withVip({ preempt: false }) },
    { name: 'default settings', topology: withVip({}) },
    { name: 'a weight with preemption', topology: withVip({ preempt: true, checkWeight: -20 }) },
    {
      name: 'a weight without a check',
      topology: withVip({ check: 'none', checkWeight: -2 }),
    },
    { name: 'a single holder', topology: withVip({ checkWeight: -20 }, 1) },
  ],
  invalid: [
    {
      name: 'a negative weight without preemption',
      topology: withVip({ checkWeight: -20 }),
      diagnostics: [
        { messageId: 'weight', severity: 'error', targets: ['vip'], data: { weight: -20 } },
      ],
      fix: 'safe',
      fixed: ({ endpoints: [endpoint] }) => expect(endpoint).toMatchObject({ checkWeight: 0 }),
    },
    {
      name: 'a positive weight, with preemption turned off explicitly',
      topology: withVip({ preempt: false, checkWeight: 2 }),
      diagnostics: [{ messageId: 'weight', data: { weight: 2 } }],
      fix: 'safe',
    },
  ],
});
