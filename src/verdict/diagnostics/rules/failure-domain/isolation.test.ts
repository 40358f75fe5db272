import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import { rule } from './isolation.ts';

ruleTester(rule, {
  valid: [
    { name: 'no zone', topology: topology().stacked(3).loadBalancers(2).vip('10.0.0.100') },
    {
      name: 'a single zone',
      topology: topology().zones(1).stacked(3).loadBalancers(2).vip('10.0.0.100'),
    },
  ],
  invalid: [
    {
      name: 'three zones, any of which can fail',
      topology: topology().zones(3).stacked(3).loadBalancers(2).vip('10.0.0.100'),
      diagnostics: [
        {
          messageId: 'isolated',
          severity: 'info',
          targets: ['network', 'zone-a', 'zone-b', 'zone-c'],
        },
      ],
      fix: 'none',
    },
    {
      name: 'a VIP that cannot leave its zone',
      topology: topology()
        .zones(3)
        .stacked(3)
        .loadBalancers(2)
        .vip('10.0.0.100')
        .with((design) => {
          design.hosts.findLast(({ name }) => name.startsWith('lb'))!.addresses = ['10.7.0.12'];
          design.network.hostSubnets = ['10.0.0.0/24', '10.7.0.0/24'].map((cidr) => ({
            cidr,
            stretched: true,
          }));
        }),
      diagnostics: [{ messageId: 'isolated', targets: ['network', 'zone-b', 'zone-c'] }],
      fix: 'none',
    },
    {
      name: '2+1, for the zone that can fail',
      topology: topology().zones(2).stacked(3).loadBalancers(2).vip('10.0.0.100'),
      diagnostics: [{ messageId: 'isolatedOne', targets: ['network', 'zone-b'] }],
      fix: 'none',
    },
  ],
});
