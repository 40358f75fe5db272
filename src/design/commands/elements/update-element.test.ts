import { expect, it } from 'vitest';
import { runCommands } from '../../../testing/edits/run-commands.ts';
import { topology } from '../../../testing/topology-builder.ts';
import { indexTopology } from '../../graph/topology-index.ts';
import { templateById } from '../../model/templates/registry.ts';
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

it.each([[['']], [['k8s-api.example', 'k8s', '']]])(
  'keeps the API’s name if the load balancer’s address is deleted as %j',
  (typed) => {
    const design = templateById('cloud-3-zones')!.build();
    const { id } = design.endpoints[0]!;
    const edits = typed.map(
      (address) =>
        ({ type: 'update-element', collection: 'endpoints', id, patch: { address } }) as const,
    );
    expect(runCommands(design, ...edits).cluster.endpoint).toBe('k8s-api.example.internal');
  },
);
