import { expect } from 'vitest';
import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import type { Cluster } from '../../../../design/model/topology.ts';
import { rule } from './pod-mask-diff.ts';

ruleTester(rule, {
  valid: [
    { name: 'default networks', topology: withSettings({}) },
    { name: 'exactly sixteen bits', topology: withSettings({ podSubnets: ['10.0.0.0/8'] }) },
    {
      name: 'an IPv6 /48 with a /64 per node',
      topology: withSettings({ podSubnets: ['fd00::/48'] }),
    },
    {
      name: 'a network plugin that assigns addresses itself',
      topology: withSettings({
        podSubnets: ['fd00::/32'],
        controllerManagerOptions: [{ name: 'allocate-node-cidrs', value: 'false' }],
      }),
    },
  ],
  invalid: [
    {
      name: 'an IPv6 /40 with a /64 per node',
      topology: withSettings({ podSubnets: ['fd00::/40'] }),
      diagnostics: [
        {
          messageId: 'apart',
          severity: 'error',
          targets: ['cluster'],
          data: { mask: 64, bits: 24, most: 16 },
        },
      ],
      fix: 'suggestion',
      fixed: ({ cluster }) =>
        expect(cluster.controllerManagerOptions).toEqual([
          { name: 'node-cidr-mask-size-ipv6', value: '56' },
        ]),
    },
    {
      name: 'small subnets of a large network',
      topology: withSettings({
        podSubnets: ['172.16.0.0/12'],
        controllerManagerOptions: [
          { name: 'node-cidr-mask-size', value: '30' },
          { name: 'v', value: '2' },
        ],
      }),
      diagnostics: [{ messageId: 'apart', data: { mask: 30, bits: 18 } }],
      fix: 'suggestion',
      fixed: ({ cluster }) =>
        expect(cluster.controllerManagerOptions).toEqual([
          { name: 'v', value: '2' },
          { name: 'node-cidr-mask-size', value: '28' },
        ]),
    },
  ],
});

function withSettings(cluster: Partial<Cluster>) {
  return topology().cluster(cluster).stacked(3);
}
