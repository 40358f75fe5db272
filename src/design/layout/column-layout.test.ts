import { expect, it } from 'vitest';
import { topology } from '../../testing/topology-builder.ts';
import { indexTopology } from '../graph/topology-index.ts';
import { layoutInColumn } from './column-layout.ts';
import type { Rect } from './rect.ts';

const design = topology().zones(3).loadBalancers(2).stacked(3).vip('10.0.0.100').build();

it('places zones below each other, with at most two hosts side by side', () => {
  const { shapes, bounds } = layoutInColumn(indexTopology(design));
  const zones = design.failureDomains.map(({ id }) => shapes.get(id)!.rect);
  const below = (a: Rect, b: Rect) => a.x === b.x && a.y + a.height < b.y;
  expect(zones.slice(1).every((zone, at) => below(zones[at]!, zone))).toBe(true);
  expect(below(shapes.get('vip')!.rect, zones[0]!)).toBe(true);
  expect(bounds.width).toBeLessThan(390);
  expect(shapes.size).toBe(3 + design.hosts.length + design.components.length + 1);
});

it('does not need the places of a design', () => {
  const placed = { ...design, layout: { vip: { x: 5000, y: 5000 } } };
  expect(layoutInColumn(indexTopology(placed)).bounds.width).toBeLessThan(390);
});
