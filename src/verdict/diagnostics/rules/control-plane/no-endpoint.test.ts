import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import { rule } from './no-endpoint.ts';

ruleTester(rule, {
  valid: [
    { name: 'a DNS name', topology: topology().stacked(3) },
    { name: 'no master', topology: topology().cluster({ endpoint: '' }).loadBalancers(2) },
    {
      name: 'the address of a VIP',
      topology: topology().cluster({ endpoint: ' ' }).stacked(3).loadBalancers(2).vip('10.0.0.100'),
    },
    {
      name: 'a load balancer whose name is known',
      topology: topology()
        .cluster({ endpoint: '' })
        .stacked(3)
        .cloudLoadBalancer('other')
        .with(({ endpoints }) => Object.assign(endpoints[0]!, { address: 'API.prd.bank.example' })),
    },
    {
      name: 'a DNS name on the canvas',
      topology: topology()
        .cluster({ endpoint: '' })
        .stacked(3)
        .loadBalancers(2)
        .with(({ endpoints }) => {
          endpoints.push({ kind: 'dns', id: 'dns', name: 'api.prd.bank.example' });
        }),
    },
  ],
  invalid: [
    {
      name: 'a load balancer whose name only the provider knows',
      topology: topology()
        .cluster({ endpoint: '' })
        .stacked(3)
        .cloudLoadBalancer('aws')
        .with(({ endpoints }) => Object.assign(endpoints[0]!, { address: '' })),
      diagnostics: [{ messageId: 'several' }],
      fix: 'none',
    },
    {
      name: 'two load balancers without a shared address',
      topology: topology().cluster({ endpoint: '' }).stacked(3).loadBalancers(2),
      diagnostics: [{ messageId: 'several' }],
      fix: 'none',
    },
    {
      name: 'one master, a warning',
      topology: topology().cluster({ endpoint: '' }).stacked(1),
      diagnostics: [{ messageId: 'one', severity: 'warning' }],
      fix: 'none',
    },
  ],
});
