import { expect } from 'vitest';
import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import type { VipEndpoint } from '../../../../design/model/topology.ts';
import { rule } from './slow-failover.ts';

const withVip = (patch: Partial<VipEndpoint>, balancers = 2) =>
  topology().stacked(3).loadBalancers(balancers).vip('10.0.0.100', patch);

ruleTester(rule, {
  valid: [
    { name: 'default settings', topology: withVip({}) },
    {
      name: 'a slow check that includes the masters',
      topology: withVip({ check: 'backends', checkFall: 4 }),
    },
    { name: 'a single holder', topology: withVip({ advertInterval: 60 }, 1) },
    {
      name: 'a slow check that is turned off',
      topology: withVip({ check: 'none', checkFall: 60 }),
    },
    {
      name: 'a weight that never moves the VIP',
      topology: withVip({ checkWeight: -2, checkFall: 60 }),
    },
  ],
  invalid: [
    {
      name: 'an advertisement interval of five seconds',
      topology: withVip({ advertInterval: 5 }),
      diagnostics: [
        { messageId: 'silence', severity: 'info', targets: ['vip'], data: { seconds: 18 } },
      ],
      fix: 'suggestion',
      fixed: ({ endpoints: [endpoint] }) => expect(endpoint).toMatchObject({ advertInterval: 1 }),
    },
    {
      name: 'ten checks',
      topology: withVip({ checkFall: 10, checkInterval: 1 }),
      diagnostics: [{ messageId: 'check', data: { seconds: 10.6 } }],
      fix: 'suggestion',
      fixed: ({ endpoints: [endpoint] }) =>
        expect(endpoint).toMatchObject({ checkFall: 3, checkInterval: 1 }),
    },
    {
      name: 'a check that includes the masters, with too many checks',
      topology: withVip({ check: 'backends', checkFall: 10 }),
      diagnostics: [{ messageId: 'check', data: { seconds: 20.6 } }],
      fix: 'none',
    },
    {
      name: 'delayed preemption',
      topology: withVip({ preempt: true, checkWeight: -20, preemptDelay: 60 }),
      diagnostics: [{ messageId: 'check', data: { seconds: 69.6 } }],
      fix: 'none',
    },
  ],
});
