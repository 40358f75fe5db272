import { expect } from 'vitest';
import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import { rule } from './rtt-too-high.ts';

const withZoneLatency = (milliseconds: number) =>
  topology()
    .zones(3)
    .stacked(3)
    .with(({ network }) => {
      network.roundTripTimes.push({ from: 'zone-a', to: 'zone-c', milliseconds });
    });

const withRegionLatency = (milliseconds: number) =>
  topology()
    .domain('region', 'north')
    .domain('region', 'south')
    .stacked(3, { in: ['north', 'south'] })
    .with(({ network }) => {
      network.roundTripTimes.push({ from: 'north', to: 'south', milliseconds });
    });

ruleTester(rule, {
  valid: [
    { name: '50 ms', topology: withZoneLatency(50) },
    { name: 'no round-trip time set', topology: topology().zones(3).stacked(3) },
    { name: 'regions (reported by another rule)', topology: withRegionLatency(120) },
    {
      name: 'a far zone without a voter',
      topology: topology()
        .zones(3)
        .stacked(3, { in: ['zone-a', 'zone-b'] })
        .with(({ network }) => {
          network.roundTripTimes.push({ from: 'zone-a', to: 'zone-c', milliseconds: 900 });
        }),
    },
  ],
  invalid: [
    {
      name: '51 ms',
      topology: withZoneLatency(51),
      diagnostics: [
        {
          messageId: 'slow',
          severity: 'warning',
          targets: ['etcd'],
          data: { rtt: 51, most: 50 },
        },
      ],
      fix: 'none',
    },
    {
      name: 'one far zone, with an empty zone nearby',
      topology: topology()
        .zones(4)
        .stacked(3, { in: ['zone-a', 'zone-b', 'zone-c'] })
        .with(({ network }) => {
          const far = (from: string, to: string, milliseconds: number) =>
            network.roundTripTimes.push({ from, to, milliseconds });
          far('zone-a', 'zone-b', 1);
          far('zone-a', 'zone-c', 80);
          far('zone-b', 'zone-c', 80);
          far('zone-d', 'zone-a', 2);
          far('zone-d', 'zone-b', 2);
        }),
      diagnostics: [{ messageId: 'slow', data: { rtt: 80 } }],
      fix: 'suggestion',
      fixed: ({ hosts }) =>
        expect(hosts.map(({ failureDomain }) => failureDomain)).toEqual([
          'zone-a',
          'zone-b',
          'zone-d',
        ]),
    },
    {
      name: '500 ms',
      topology: withZoneLatency(500),
      diagnostics: [{ messageId: 'slow', severity: 'warning' }],
      fix: 'none',
    },
    {
      name: 'more than 500 ms between zones',
      topology: withZoneLatency(501),
      diagnostics: [{ messageId: 'unusable', severity: 'error', data: { rtt: 501, most: 500 } }],
      fix: 'none',
    },
    {
      name: 'more than 500 ms between regions',
      topology: withRegionLatency(600),
      diagnostics: [{ messageId: 'unusable', severity: 'error', targets: ['etcd'] }],
      fix: 'none',
    },
  ],
});
