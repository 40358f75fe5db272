import { expect } from 'vitest';
import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import type { VipEndpoint } from '../../../../design/model/topology.ts';
import { rule } from './nopreempt-master.ts';

const withVip = (patch: Partial<VipEndpoint>) =>
  topology().stacked(3).loadBalancers(2).vip('10.0.0.100', patch);

ruleTester(rule, {
  valid: [
    {
      name: 'BACKUP with nopreempt',
      topology: withVip({ initialState: 'backup', preempt: false }),
    },
    { name: 'default settings', topology: withVip({}) },
    {
      name: 'MASTER with preemption',
      topology: withVip({ initialState: 'master', preempt: true }),
    },
  ],
  invalid: [
    {
      name: 'MASTER with nopreempt',
      topology: withVip({ initialState: 'master', preempt: false }),
      diagnostics: [{ messageId: 'cleared', severity: 'error', targets: ['vip'] }],
      fix: 'safe',
      fixed: ({ endpoints: [endpoint] }) =>
        expect(endpoint).toMatchObject({ initialState: 'backup', preempt: false }),
    },
    {
      name: 'MASTER with the default for preemption',
      topology: withVip({ initialState: 'master' }),
      diagnostics: [{ messageId: 'cleared' }],
      fix: 'safe',
    },
  ],
});
