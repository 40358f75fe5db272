import { twoRoomsBuilder } from '../../../../testing/designs/two-rooms.ts';
import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import { rule } from './zone-not-survived.ts';

ruleTester(rule, {
  valid: [
    {
      name: 'three zones',
      topology: topology().zones(3).stacked(3).loadBalancers(2).vip('10.0.0.100'),
    },
    {
      name: 'one zone (reported by another rule)',
      topology: topology().zones(1).stacked(3).loadBalancers(2).vip('10.0.0.100'),
    },
    { name: 'a design that does not work yet', topology: topology().zones(2).controlPlanes(3) },
  ],
  invalid: [
    {
      name: 'the zone in which the only uplink of the third zone ends',
      topology: twoRoomsBuilder().with(({ failureDomains }) => {
        failureDomains[2]!.through = 'a';
      }),
      diagnostics: [{ messageId: 'remote', targets: ['a'] }],
      fix: 'none',
    },
    {
      name: 'the zone with two of three members, a warning in production',
      topology: topology().zones(2).stacked(3).loadBalancers(2).vip('10.0.0.100'),
      diagnostics: [{ messageId: 'no-quorum', severity: 'warning', targets: ['zone-a'] }],
      fix: 'suggestion',
    },
    {
      name: 'the zone with both load balancers, an error for several zones',
      topology: topology()
        .profile('multi-zone')
        .zones(3)
        .stacked(3)
        .loadBalancers(2, { in: ['zone-a'] })
        .vip('10.0.0.100'),
      diagnostics: [{ messageId: 'no-endpoint', severity: 'error', targets: ['zone-a'] }],
      fix: 'suggestion',
    },
    {
      name: 'the zone with all masters',
      topology: topology()
        .zones(3)
        .controlPlanes(3, { in: ['zone-b'] })
        .externalEtcd(3)
        .loadBalancers(2)
        .vip('10.0.0.100'),
      diagnostics: [{ messageId: 'no-control-plane', targets: ['zone-b'] }],
      fix: 'suggestion',
    },
    {
      name: 'a zone with etcd members that masters in other zones need, with a TCP check',
      topology: topology()
        .zones(3)
        .controlPlanes(3, { in: ['zone-a', 'zone-b'] })
        .externalEtcd(3)
        .loadBalancers(2, { in: ['zone-a', 'zone-b'], healthCheck: 'tcp' })
        .vip('10.0.0.100')
        .with((design) => {
          for (const link of design.links) {
            if (link.kind === 'stores-in' && link.from === 'm1') link.to = 'e3';
          }
        }),
      diagnostics: [{ messageId: 'partial', targets: ['zone-c'] }],
      fix: 'none',
    },
  ],
});
