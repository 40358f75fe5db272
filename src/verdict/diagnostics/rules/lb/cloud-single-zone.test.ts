import { expect } from 'vitest';
import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { topology, type TopologyBuilder } from '../../../../testing/topology-builder.ts';
import { rule } from './cloud-single-zone.ts';

ruleTester(rule, {
  valid: [
    { name: 'all zones of the region', topology: withBalancerZones([]) },
    { name: 'two zones', topology: withBalancerZones(['zone-a', 'zone-b']) },
    { name: 'a zone that is not in the design', topology: withBalancerZones(['elsewhere']) },
    {
      name: 'masters only in that zone',
      topology: withBalancerZones(
        ['zone-a'],
        topology()
          .zones(3)
          .stacked(3, { in: ['zone-a'] }),
      ),
    },
    { name: 'no cloud load balancer', topology: topology().zones(3).stacked(3) },
  ],
  invalid: [
    {
      name: 'one zone, given twice',
      topology: withBalancerZones(['zone-b', 'zone-b']),
      diagnostics: [
        {
          messageId: 'oneZone',
          severity: 'warning',
          targets: ['cloud', 'zone-b'],
          data: { zone: 'zone-b', zones: 'zone-a, zone-b, zone-c' },
        },
      ],
      fix: 'suggestion',
      fixed: ({ endpoints }) =>
        expect(endpoints).toMatchObject([{ zones: ['zone-b', 'zone-a', 'zone-c'] }]),
    },
  ],
});

function withBalancerZones(zones: string[], design?: TopologyBuilder): TopologyBuilder {
  const base =
    design ??
    topology()
      .zones(3)
      .stacked(3, { in: ['zone-a', 'zone-b', 'zone-c'] });
  return base.cloudLoadBalancer().with(({ endpoints }) => {
    for (const endpoint of endpoints) if (endpoint.kind === 'cloud-lb') endpoint.zones = zones;
  });
}
