import { expect, it } from 'vitest';
import { indexTopology } from '../../../../design/graph/topology-index.ts';
import { layoutTopology } from '../../../../design/layout/layout-topology.ts';
import { boundsOf, rectsOverlap } from '../../../../design/layout/rect.ts';
import { topology } from '../../../../testing/topology-builder.ts';

import { layoutWithUnconfirmed } from './unsure.ts';

const design = topology().stacked(3).loadBalancers(1).workers(9).build();

function layoutWithUnknown(...facts: readonly string[]) {
  const checks = { ...design.checks, unknown: facts.map((fact) => ({ fact })) };
  const index = indexTopology({ ...design, checks });
  return layoutWithUnconfirmed(index, (of) => ({ layout: layoutTopology(of) }));
}

it('leaves room for hosts that may exist, without making them shapes', () => {
  const { layout, unsure } = layoutWithUnknown('load-balancers', 'masters');
  expect(unsure.map(({ fact }) => fact)).toEqual(['load-balancers', 'masters']);
  expect([...layout.shapes.keys()]).toEqual([...layoutWithUnknown().layout.shapes.keys()]);
  for (const { rect } of unsure) {
    expect([...layout.shapes.values()].filter((shape) => rectsOverlap(shape.rect, rect))).toEqual(
      [],
    );
  }
});

it('frames all hosts while their zones are unknown', () => {
  const { layout, unsure } = layoutWithUnknown('zones');
  expect(unsure).toHaveLength(1);
  const frame = unsure[0]!.rect;
  expect(boundsOf([frame, ...[...layout.shapes.values()].map(({ rect }) => rect)])).toEqual(frame);
});

it('asks nothing about a design that is known', () => {
  expect(layoutWithUnknown().unsure).toEqual([]);
});
