import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import { rule } from './api-down.ts';

const withTwoBalancers = () => topology().stacked(3).loadBalancers(2);

ruleTester(rule, {
  valid: [
    { name: 'a working design', topology: withTwoBalancers().vip('10.0.0.100') },
    { name: 'a sketch without masters', topology: topology().loadBalancers(2).vip('10.0.0.100') },
    { name: 'a sketch without etcd', topology: topology().controlPlanes(3).loadBalancers(2) },
  ],
  invalid: [
    {
      name: 'a cloud load balancer in zones that have no master',
      topology: topology()
        .zones(2)
        .stacked(3, { in: [] })
        .cloudLoadBalancer('aws', { zones: ['zone-a', 'zone-b'] }),
      diagnostics: [{ messageId: 'down', severity: 'error', targets: ['cluster'] }],
      fix: 'none',
    },
    {
      name: 'a VIP far from all its hosts',
      topology: withTwoBalancers().vip('10.9.0.10'),
      diagnostics: [{ messageId: 'down' }],
      fix: 'none',
    },
  ],
});
