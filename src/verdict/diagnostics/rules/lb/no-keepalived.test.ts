import { expect } from 'vitest';
import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import { rule } from './no-keepalived.ts';

ruleTester(rule, {
  valid: [
    {
      name: 'unused load balancers beside that of a cloud',
      topology: topology().stacked(3).cloudLoadBalancer().loadBalancers(2),
    },
    { name: 'a VIP', topology: topology().stacked(3).loadBalancers(2).vip('10.0.0.100') },
    { name: 'one load balancer (reported by another rule)', topology: topology().loadBalancers(1) },
    {
      name: 'a DNS name',
      topology: topology()
        .stacked(3)
        .loadBalancers(2)
        .with((design) => {
          design.endpoints.push({ id: 'dns', kind: 'dns', name: 'api' });
          for (const to of ['lb1', 'lb2']) {
            design.links.push({
              id: `dns-${to}`,
              kind: 'forwards',
              from: 'dns',
              to,
              mode: 'active',
            });
          }
        }),
    },
  ],
  invalid: [
    {
      name: 'two without a common VIP',
      topology: topology().stacked(3).loadBalancers(2),
      diagnostics: [
        {
          messageId: 'none',
          severity: 'error',
          targets: ['lb1', 'lb2'],
          data: { names: 'lb-1, lb-2' },
        },
      ],
      fix: 'suggestion',
      fixed: (design) =>
        expect(design.endpoints).toMatchObject([{ kind: 'vip', members: ['lb1', 'lb2'] }]),
    },
    {
      name: 'a third one without the VIP',
      topology: topology()
        .stacked(3)
        .loadBalancers(3)
        .vip('10.0.0.100', { members: ['lb1', 'lb2'] }),
      diagnostics: [{ messageId: 'outside', targets: ['lb3'] }],
      fix: 'suggestion',
    },
  ],
});
