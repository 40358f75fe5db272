import { expect, it } from 'vitest';
import { indexTopology } from '../../../../design/graph/topology-index.ts';
import { layoutTopology } from '../../../../design/layout/layout-topology.ts';
import { topology, type TopologyBuilder } from '../../../../testing/topology-builder.ts';
import { layoutWithMissing } from './missing.ts';

const missingIn = (design: TopologyBuilder): readonly string[] => [
  ...layoutWithMissing(indexTopology(design.build()), layoutTopology).missing.keys(),
];

it('leaves room for the etcd members that masters lack', () => {
  const index = indexTopology(topology().controlPlanes(2).build());
  const { layout, missing } = layoutWithMissing(index, layoutTopology);
  expect([...missing.keys()]).toEqual(['host-m1', 'host-m2']);
  expect([...layout.shapes.keys()].toSorted()).toEqual(['host-m1', 'host-m2', 'm1', 'm2']);
  const { y, height } = layout.shapes.get('m1')!.rect;
  expect(missing.get('host-m1')).toBeGreaterThan(y + height - layout.shapes.get('host-m1')!.rect.y);
});

it('needs no room if etcd is complete, external, or missing on many hosts', () => {
  expect(missingIn(topology().stacked(3))).toEqual([]);
  expect(missingIn(topology().controlPlanes(3).externalEtcd(3).unlinked())).toEqual([]);
  expect(missingIn(topology().controlPlanes(10))).toEqual([]);
});
