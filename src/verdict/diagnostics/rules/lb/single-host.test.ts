import { expect } from 'vitest';
import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import { rule } from './single-host.ts';

ruleTester(rule, {
  valid: [
    {
      name: 'an unused load balancer beside that of a cloud',
      topology: topology().stacked(3).cloudLoadBalancer().loadBalancers(1),
    },
    {
      name: 'two load balancers',
      topology: topology().stacked(3).loadBalancers(2).vip('10.0.0.100'),
    },
    { name: 'no load balancer', topology: topology().stacked(3) },
    {
      name: 'two without a VIP (reported by another rule)',
      topology: topology().stacked(3).loadBalancers(2),
    },
  ],
  invalid: [
    {
      name: 'one with a VIP',
      topology: topology().stacked(3).loadBalancers(1).vip('10.0.0.100'),
      diagnostics: [{ messageId: 'single', severity: 'error', targets: ['vip', 'lb1'] }],
      fix: 'suggestion',
      fixed: (design) => expect(design.endpoints[0]).toMatchObject({ members: ['lb1', 'lb-1'] }),
    },
    {
      name: 'one without a VIP, a warning in a learning design',
      topology: topology().profile('learning').stacked(3).loadBalancers(1),
      diagnostics: [{ messageId: 'single', severity: 'warning', targets: ['lb1'] }],
      fix: 'suggestion',
      fixed: (design) =>
        expect(design.endpoints).toMatchObject([{ kind: 'vip', address: '10.0.0.10' }]),
    },
  ],
});
