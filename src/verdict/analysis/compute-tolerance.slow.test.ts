import { expect, it } from 'vitest';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { topologySchema } from '../../design/model/topology.ts';
import { computeTolerance } from './compute-tolerance.ts';

it('a search among thousands of members ends at the budget', () => {
  const many = Array.from({ length: 2_000 }, (_, i) => i);
  const document = topologySchema.parse({
    apiVersion: 'quorate/v3',
    kind: 'Topology',
    metadata: { name: 'hostile' },
    hosts: many.map((i) => ({ id: `h${i}`, name: `h${i}` })),
    components: many.flatMap((i) => [
      { kind: 'control-plane', id: `m${i}`, host: `h${i}`, name: `m${i}` },
      { kind: 'etcd', id: `e${i}`, host: `h${i}`, name: `e${i}` },
    ]),
    etcdClusters: [
      {
        id: 'etcd',
        name: 'etcd',
        placement: 'external',
        members: many.map((i) => ({ component: `e${i}` })),
      },
    ],
    endpoints: [{ kind: 'kube-vip', id: 'vip', name: 'vip', members: many.map((i) => `m${i}`) }],
    links: many.map((i) => ({ kind: 'stores-in', id: `l${i}`, from: `m${i}`, to: 'etcd' })),
  });
  const verdict = computeTolerance(indexTopology(document));
  expect(verdict.tolerates.host).toMatchObject({ exhaustive: false, elements: 2_000 });
  expect(verdict.single.length).toBeLessThan(2_000);
});
