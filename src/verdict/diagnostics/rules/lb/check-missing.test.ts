import { expect } from 'vitest';
import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import type { VipEndpoint } from '../../../../design/model/topology.ts';
import { rule } from './check-missing.ts';

const withVip = (patch: Partial<VipEndpoint>, balancers = 2) =>
  topology().stacked(3).loadBalancers(balancers).vip('10.0.0.100', patch);

ruleTester(rule, {
  valid: [
    { name: 'the check from the bundle', topology: withVip({}) },
    {
      name: 'a check that includes the masters',
      topology: withVip({ check: 'backends', checkFall: 5 }),
    },
    { name: 'a single holder, which none could replace', topology: withVip({ check: 'none' }, 1) },
  ],
  invalid: [
    {
      name: 'no check',
      topology: withVip({ check: 'none' }),
      diagnostics: [{ messageId: 'missing', severity: 'error', targets: ['vip'] }],
      fix: 'safe',
      fixed: ({ endpoints: [endpoint] }) =>
        expect(endpoint).toMatchObject({ check: 'load-balancer' }),
    },
    {
      name: 'keepalived alone on the masters',
      topology: topology()
        .stacked(3)
        .loadBalancersOnMasters(6443)
        .vip('10.0.0.100', { check: 'none' })
        .with(({ components }) => {
          for (const each of components) if (each.kind === 'load-balancer') each.software = 'none';
        }),
      diagnostics: [{ messageId: 'direct', severity: 'error', targets: ['vip'] }],
      fix: 'safe',
    },
  ],
});
