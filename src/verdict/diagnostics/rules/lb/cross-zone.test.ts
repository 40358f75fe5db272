import { expect } from 'vitest';
import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import type { CloudLoadBalancer } from '../../../../design/model/topology.ts';
import { rule } from './cross-zone.ts';

ruleTester(rule, {
  valid: [
    { name: 'not set', topology: withAwsBalancer(3, {}) },
    { name: 'turned on', topology: withAwsBalancer(3, { crossZone: true }) },
    {
      name: 'off, with two masters in every zone',
      topology: withAwsBalancer(6, { crossZone: false }),
    },
    {
      name: 'another provider',
      topology: withAwsBalancer(3, { crossZone: false, provider: 'other' }),
    },
    {
      name: 'off, in the zones with redundancy',
      topology: withAwsBalancer(5, { crossZone: false, zones: ['zone-a', 'zone-b'] }),
    },
  ],
  invalid: [
    {
      name: 'off, one master per zone',
      topology: withAwsBalancer(3, { crossZone: false }),
      diagnostics: [
        {
          messageId: 'noSpare',
          severity: 'warning',
          targets: ['cloud', 'zone-a', 'zone-b', 'zone-c'],
          data: { most: 1 },
        },
      ],
      fix: 'suggestion',
      fixed: ({ endpoints }) => expect(endpoints[0]).toMatchObject({ crossZone: true }),
    },
    {
      name: 'off, one of its zones without redundancy',
      topology: withAwsBalancer(5, { crossZone: false }),
      diagnostics: [{ messageId: 'noSpare', targets: ['cloud', 'zone-c'] }],
      fix: 'suggestion',
    },
    {
      name: 'the same on Alibaba Cloud',
      topology: withAwsBalancer(3, { crossZone: false, provider: 'alibaba' }),
      diagnostics: [{ messageId: 'noSpare' }],
      fix: 'suggestion',
    },
  ],
});

function withAwsBalancer(masters: number, patch: Partial<CloudLoadBalancer>) {
  return topology()
    .zones(3)
    .stacked(masters)
    .cloudLoadBalancer('aws')
    .with(({ endpoints }) => Object.assign(endpoints[0] ?? {}, patch));
}
