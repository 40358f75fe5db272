import { expect, it } from 'vitest';
import { planWithTexts } from '../../testing/plans/planned.ts';
import { topology } from '../../testing/topology-builder.ts';

it('changes no host for other devices or another takeover time', () => {
  const bank = (zones: string[], patch = {}) =>
    topology().zones(3).stacked(3).externalLoadBalancer(zones, patch).build();
  const before = bank(['zone-a', 'zone-a']);
  const { titles, obstacles } = planWithTexts(before, bank(['zone-a', 'zone-b'], { takeover: 3 }));
  expect(obstacles).toEqual([]);
  expect(titles).toEqual([]);
});
