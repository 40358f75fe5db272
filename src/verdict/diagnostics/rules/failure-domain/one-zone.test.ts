import { expect } from 'vitest';
import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import { rule } from './one-zone.ts';

const oneZoneDesign = () =>
  topology().zones(1).stacked(3).loadBalancers(2).vip('10.0.0.100').oneSegment();

ruleTester(rule, {
  valid: [
    { name: 'two zones', topology: topology().zones(2).stacked(3).loadBalancers(2) },
    { name: 'a learning design', topology: oneZoneDesign().profile('learning') },
    { name: 'no zone', topology: topology().stacked(3) },
    { name: 'only load balancers', topology: topology().zones(1).loadBalancers(2) },
  ],
  invalid: [
    {
      name: 'everything in the only zone, a warning in production',
      topology: oneZoneDesign(),
      diagnostics: [{ messageId: 'one', severity: 'warning', targets: ['zone-a'] }],
      fix: 'suggestion',
      fixed: (fixed) =>
        expect(fixed.hosts.map(({ failureDomain }) => failureDomain)).toEqual([
          'zone-a',
          'zone-1',
          'zone-2',
          'zone-a',
          'zone-1',
        ]),
    },
    {
      name: 'everything in one of three zones, an error for several zones',
      topology: topology()
        .profile('multi-zone')
        .zones(3)
        .stacked(3, { in: ['zone-b'] })
        .loadBalancers(2, { in: ['zone-b'] })
        .vip('10.0.0.100'),
      diagnostics: [{ messageId: 'one', severity: 'error', targets: ['zone-b'] }],
      fix: 'suggestion',
    },
  ],
});
