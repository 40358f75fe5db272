import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { topology, type TopologyBuilder } from '../../../../testing/topology-builder.ts';
import { rule } from './external-devices.ts';

ruleTester(rule, {
  valid: [
    { name: 'devices in two zones', topology: withDeviceZones('zone-a', 'zone-b') },
    {
      name: 'unknown locations, with all masters in one zone',
      topology: topology()
        .zones(2)
        .stacked(3, { in: ['zone-a'] })
        .externalLoadBalancer(),
    },
    { name: 'a cloud load balancer', topology: topology().zones(3).stacked(3).cloudLoadBalancer() },
  ],
  invalid: [
    {
      name: 'both devices in one zone',
      topology: withDeviceZones('zone-a', 'zone-a'),
      diagnostics: [
        {
          messageId: 'oneZone',
          severity: 'warning',
          targets: ['f5', 'zone-a'],
          data: { zone: 'zone-a', zones: 'zone-a, zone-b, zone-c' },
        },
      ],
      fix: 'suggestion',
    },
    {
      name: 'a single device',
      topology: topology()
        .stacked(3)
        .externalLoadBalancer([], { devices: [{ name: 'f5-1' }] }),
      diagnostics: [{ messageId: 'single', severity: 'warning', targets: ['f5'] }],
      fix: 'suggestion',
    },
    {
      name: 'unknown locations',
      topology: withDeviceZones(),
      diagnostics: [{ messageId: 'unknown', targets: ['f5'] }],
      fix: 'none',
    },
  ],
});

function withDeviceZones(...zones: string[]): TopologyBuilder {
  return topology().zones(3).stacked(3).externalLoadBalancer(zones);
}
