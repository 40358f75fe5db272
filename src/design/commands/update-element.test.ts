import { expect, it } from 'vitest';
import { runCommands } from '../../testing/run-commands.ts';
import { topology } from '../../testing/topology-builder.ts';

it.each([
  ['the old address', '10.0.0.100', '10.0.0.200'],
  ['no endpoint', '', '10.0.0.200'],
  ['a DNS name', 'api.example.com', 'api.example.com'],
])('gives a VIP a new address, for clients that know %s', (_, endpoint, expected) => {
  const design = topology().stacked(3).loadBalancers(2).vip('10.0.0.100').cluster({ endpoint });
  const { cluster } = runCommands(design.build(), {
    type: 'update-element',
    collection: 'endpoints',
    id: 'vip',
    patch: { address: '10.0.0.200' },
  });
  expect(cluster.endpoint).toBe(expected);
});
