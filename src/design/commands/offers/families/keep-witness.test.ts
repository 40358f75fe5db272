import { expect, it } from 'vitest';
import { topology } from '../../../../testing/topology-builder.ts';
import { etcdAccessOf, indexTopology } from '../../../graph/topology-index.ts';
import type { Topology } from '../../../model/topology.ts';
import { possibleOffers } from '../offer.ts';
import { keepWitnessOffers } from './keep-witness.ts';

function offersFor(design: Topology) {
  const index = indexTopology(design);
  return [...possibleOffers(index, keepWitnessOffers(index))];
}

const without = (...ids: string[]) =>
  topology()
    .stacked(3)
    .unlinked()
    .with((design) => {
      design.components = design.components.filter(({ id }) => !ids.includes(id));
      for (const cluster of design.etcdClusters)
        cluster.members = cluster.members.filter(({ component }) => !ids.includes(component));
    });

it('makes etcd external and connects each master to its own member, without moving anything', () => {
  const design = without('m3').build();
  const { after } = offersFor(design)[0]!;
  expect(after.topology.hosts).toEqual(design.hosts);
  expect(after.topology.components).toEqual(design.components);
  for (const master of after.controlPlanes) {
    const access = etcdAccessOf(after, master);
    expect([access?.placement, access?.members.map(({ host }) => host)]).toEqual([
      'external',
      [master.host],
    ]);
  }
});

it.each([
  ['no etcd-only host', without()],
  ['a master without a member', without('m3', 'e1')],
  ['no master', without('m1', 'm2', 'm3')],
  ['k3s, which has etcd-only servers', without('m3').cluster({ installer: 'k3s' })],
])('is not offered with %s', (_, design) => {
  expect(offersFor(design.build())).toEqual([]);
});
