import { describe, expect, it } from 'vitest';
import { indexTopology } from '../../../../design/graph/topology-index.ts';
import { layoutTopology } from '../../../../design/layout/layout-topology.ts';
import { membershipId } from '../../../../design/graph/connections.ts';
import { topology } from '../../../../testing/topology-builder.ts';
import { boundsOfElements, drawnRects, shapeIdsOfElements } from './drawn-ids.ts';

const index = indexTopology(
  topology().zones(3).stacked(3).loadBalancers(2).vip('10.0.0.100').build(),
);
const rects = drawnRects(layoutTopology(index), []);

describe('shapeIdsOfElements', () => {
  it('uses the members of a cluster without a shape', () => {
    expect([...shapeIdsOfElements(index, rects, ['etcd'])]).toEqual(['e1', 'e2', 'e3']);
  });

  it('uses the ends of a link or membership', () => {
    expect([...shapeIdsOfElements(index, rects, ['lb1-m2'])]).toEqual(['lb1', 'm2']);
    expect([...shapeIdsOfElements(index, rects, [membershipId('vip', 'lb2')])]).toEqual([
      'vip',
      'lb2',
    ]);
  });
});

describe('boundsOfElements', () => {
  it('includes all shapes, and is undefined if there are none', () => {
    const zone = rects.get('zone-a');
    expect(boundsOfElements(index, rects, ['zone-a', 'm1'])).toEqual(zone);
    expect(boundsOfElements(index, rects, ['nobody'])).toBeUndefined();
  });
});
