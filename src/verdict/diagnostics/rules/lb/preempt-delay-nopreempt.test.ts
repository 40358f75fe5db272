import { expect } from 'vitest';
import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import type { VipEndpoint } from '../../../../design/model/topology.ts';
import { rule } from './preempt-delay-nopreempt.ts';

const withVip = (patch: Partial<VipEndpoint>) =>
  topology().stacked(3).loadBalancers(2).vip('10.0.0.100', patch);

ruleTester(rule, {
  valid: [
    { name: 'default settings', topology: withVip({}) },
    { name: 'a delay with preemption', topology: withVip({ preempt: true, preemptDelay: 60 }) },
    { name: 'a delay of zero', topology: withVip({ preemptDelay: 0 }) },
  ],
  invalid: [
    {
      name: 'a delay without preemption',
      topology: withVip({ preemptDelay: 60 }),
      diagnostics: [
        { messageId: 'nopreempt', severity: 'warning', targets: ['vip'], data: { delay: 60 } },
      ],
      fix: 'safe',
      fixed: ({ endpoints: [endpoint] }) => expect(endpoint).toMatchObject({ preemptDelay: 0 }),
    },
    {
      name: 'a delay with state MASTER',
      topology: withVip({ preempt: true, preemptDelay: 5, initialState: 'master' }),
      diagnostics: [{ messageId: 'master' }],
      fix: 'safe',
      fixed: ({ endpoints: [endpoint] }) =>
        expect(endpoint).toMatchObject({ preemptDelay: 5, initialState: 'backup' }),
    },
  ],
});
