import { expect } from 'vitest';
import { ruleTester } from '../../../../testing/verdict/rule-tester.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import type { Cluster } from '../../../../design/model/topology.ts';
import { rule } from './pod-small.ts';

const option = (name: string, value: string) => ({ name, value });

ruleTester(rule, {
  valid: [
    { name: 'default networks', topology: withSettings({}) },
    { name: 'as many nodes as fit', topology: withSettings({ plannedNodes: 256 }) },
    {
      name: 'a network plugin that assigns addresses itself',
      topology: withSettings({
        podSubnets: ['10.244.0.0/24'],
        controllerManagerOptions: [option('allocate-node-cidrs', 'false')],
      }),
    },
    {
      name: 'smaller subnets of a small network',
      topology: withSettings({
        podSubnets: ['10.244.0.0/24'],
        controllerManagerOptions: [option('node-cidr-mask-size', '26')],
      }),
    },
    { name: 'no network and invalid ones', topology: withSettings({ podSubnets: ['pods'] }) },
    {
      name: 'both families, both large enough',
      topology: withSettings({
        podSubnets: ['10.244.0.0/16', 'fd00:10:244::/56'],
        plannedNodes: 200,
      }),
    },
  ],
  invalid: [
    {
      name: 'one subnet for three masters',
      topology: withSettings({ podSubnets: ['10.32.0.0/24'] }),
      diagnostics: [
        {
          messageId: 'tooSmall',
          severity: 'error',
          targets: ['cluster'],
          data: { cidr: '10.32.0.0/24', parts: 1, mask: 24, nodes: 3 },
        },
      ],
      fix: 'suggestion',
      fixed: ({ cluster }) => expect(cluster.podSubnets).toEqual(['10.244.0.0/16']),
    },
    {
      name: 'more planned nodes than any suggestion supports',
      topology: withSettings({ plannedNodes: 1000 }),
      diagnostics: [{ messageId: 'tooSmall', data: { parts: 256, nodes: 1000, needed: 14 } }],
      fix: 'none',
    },
    {
      name: 'node subnets larger than the network',
      topology: withSettings({
        podSubnets: ['10.32.0.0/22'],
        controllerManagerOptions: [option('node-cidr-mask-size-ipv4', '20')],
      }),
      diagnostics: [{ messageId: 'tooSmall', data: { parts: 0, mask: 20 } }],
      fix: 'suggestion',
    },
    {
      name: 'an IPv6 network of one /64, with a flag that applies only to a single network',
      topology: withSettings({
        podSubnets: ['10.244.0.0/16', 'fd00::/64'],
        controllerManagerOptions: [option('node-cidr-mask-size', '80')],
      }),
      diagnostics: [{ messageId: 'tooSmall', data: { cidr: 'fd00::/64', parts: 1, mask: 64 } }],
      fix: 'suggestion',
    },
  ],
});

function withSettings(cluster: Partial<Cluster>) {
  return topology().cluster(cluster).stacked(3);
}
