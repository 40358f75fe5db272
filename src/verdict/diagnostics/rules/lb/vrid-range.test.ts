import { expect } from 'vitest';
import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import { rule } from './vrid-range.ts';

const withRouterId = (virtualRouterId: number) =>
  topology().stacked(3).loadBalancers(2).vip('10.0.0.100', { virtualRouterId });

ruleTester(rule, {
  valid: [
    { name: '1', topology: withRouterId(1) },
    { name: '255', topology: withRouterId(255) },
  ],
  invalid: [
    {
      name: '300',
      topology: withRouterId(300),
      diagnostics: [{ messageId: 'range', severity: 'error', targets: ['vip'], data: { id: 300 } }],
      fix: 'safe',
      fixed: (design) => expect(design.endpoints[0]).toMatchObject({ virtualRouterId: 51 }),
    },
    {
      name: '0, if 51 is already used',
      topology: withRouterId(0).vip('10.0.0.101', { virtualRouterId: 51 }),
      diagnostics: [{ messageId: 'range', targets: ['vip'] }],
      fix: 'safe',
      fixed: (design) => expect(design.endpoints[0]).toMatchObject({ virtualRouterId: 52 }),
    },
  ],
});
