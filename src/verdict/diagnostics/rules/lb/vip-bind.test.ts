import { expect } from 'vitest';
import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import type { LoadBalancer } from '../../../../design/model/topology.ts';
import { rule } from './vip-bind.ts';

const withBalancer = (patch: Partial<LoadBalancer>) =>
  topology().stacked(3).loadBalancers(1, patch);

ruleTester(rule, {
  valid: [
    { name: 'all addresses', topology: withBalancer({ bindTo: 'any' }).vip('10.0.0.100') },
    {
      name: 'the VIP, on a host that allows this',
      topology: withBalancer({ bindTo: 'vip', nonlocalBind: true }).vip('10.0.0.100'),
    },
    { name: 'a missing VIP', topology: withBalancer({ bindTo: 'vip' }) },
    { name: 'a VIP without an address', topology: withBalancer({ bindTo: 'vip' }).vip('') },
  ],
  invalid: [
    {
      name: 'only the VIP',
      topology: withBalancer({ bindTo: 'vip' }).vip('10.0.0.100'),
      diagnostics: [{ messageId: 'bind', severity: 'error', targets: ['lb1'] }],
      fix: 'safe',
      fixed: ({ components }) =>
        expect(components.find(({ id }) => id === 'lb1')).toMatchObject({ nonlocalBind: true }),
    },
  ],
});
