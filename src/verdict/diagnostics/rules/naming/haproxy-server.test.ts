import { expect } from 'vitest';
import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import { rule } from './haproxy-server.ts';

const withMasterNames = (first: string, second: string) =>
  topology()
    .stacked(3)
    .loadBalancers(2)
    .vip('10.0.0.100')
    .with((design) => {
      const masters = design.components.filter(({ kind }) => kind === 'control-plane');
      for (const [n, name] of [first, second].entries()) {
        const master = masters[n];
        if (master) master.name = name;
      }
    });

ruleTester(rule, {
  valid: [
    { name: 'different names', topology: withMasterNames('m1', 'm2') },
    {
      name: 'masters without a load balancer',
      topology: withMasterNames('m1', 'm1').with((design) => {
        design.links = [];
      }),
    },
  ],
  invalid: [
    {
      name: 'names that differ only in symbols, reported once for both load balancers',
      topology: withMasterNames('api (east)', 'api east'),
      diagnostics: [
        {
          messageId: 'duplicate',
          severity: 'error',
          targets: ['m2', 'm1', 'lb1'],
          data: { server: 'api-east' },
        },
      ],
      fix: 'safe',
      fixed: (design) =>
        expect(design.components.find(({ id }) => id === 'm2')?.name).toBe('api-east-2'),
    },
  ],
});
