import { expect, it } from 'vitest';
import { topology } from '../../testing/topology-builder.ts';
import { indexTopology } from '../../design/graph/topology-index.ts';
import type { Topology } from '../../design/model/topology.ts';
import { drawView } from './registry.ts';
import type { ShapeMeaning, ViewId } from './view.ts';

function shapes(design: Topology, view: ViewId): ReadonlyMap<string, ShapeMeaning> {
  return drawView(indexTopology(design), view, { detail: 'components' }).shapes;
}

it('maps a box to its elements: host and component if they share a box', () => {
  const external = shapes(topology().controlPlanes(1).externalEtcd(1).build(), 'cluster');
  expect(external.get('master-1')).toEqual({
    elements: ['host-m1', 'm1'],
    names: ['host-m1', 'm1'],
  });
  expect(external.get('etcd')?.elements).toEqual(['etcd']);
});

it('uses the ids in the text, even if a name is not a valid id', () => {
  const design = topology()
    .stacked(1)
    .loadBalancers(1)
    .with((document) => {
      for (const component of document.components) component.name = 'end [x]';
    })
    .build();
  const drawn = drawView(indexTopology(design), 'cluster', { language: 'en' });
  for (const [id, { elements }] of drawn.shapes) {
    expect(drawn.text).toMatch(new RegExp(`(?:^\\s*(?:subgraph )?| --- )${id}\\b`, 'm'));
    expect(elements).not.toEqual([]);
  }
});

it('maps a shape that only counts to no element', () => {
  const many = shapes(topology().stacked(1).workers(30).build(), 'cluster');
  expect(many.has('workers')).toBe(false);
  expect(many.has('master-1')).toBe(true);
});
