import { expect, it } from 'vitest';
import { runCommands } from '../../../testing/edits/run-commands.ts';
import { topology } from '../../../testing/topology-builder.ts';
import { indexTopology } from '../../graph/topology-index.ts';
import { buildSite } from '../../site/site.ts';

it.each([
  ['the old address', '10.0.0.100', ''],
  ['no endpoint', '', ''],
  ['a DNS name', 'api.example.com', 'api.example.com'],
])('gives a VIP a new address, for clients that know %s', (_, endpoint, expected) => {
  const design = topology().stacked(3).loadBalancers(2).vip('10.0.0.100').cluster({ endpoint });
  const after = runCommands(design.build(), {
    type: 'update-element',
    collection: 'endpoints',
    id: 'vip',
    patch: { address: '10.0.0.200' },
  });
  expect(after.cluster.endpoint).toBe(expected);
  expect(buildSite(indexTopology(after)).endpoint.host).toBe(expected || '10.0.0.200');
});
