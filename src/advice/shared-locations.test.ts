import { expect, it } from 'vitest';
import { indexTopology } from '../design/graph/topology-index.ts';
import { templateById } from '../design/model/templates/registry.ts';
import { withAcceptedRisk } from '../testing/designs/accepted-risk.ts';
import { topology, TopologyBuilder } from '../testing/topology-builder.ts';
import { compareDesigns } from './compare.ts';

const inZones = (count: number) =>
  topology().zones(count).stacked(3).loadBalancers(2).vip('10.0.0.100').oneSegment();
const regressionsBetween = (a: TopologyBuilder, b: TopologyBuilder) =>
  compareDesigns(indexTopology(a.build()), indexTopology(b.build())).regressions;

it.each([1, 2, 3])(
  'does not punish drawing %i zones, and does not reward deleting them',
  (count) => {
    const [without, within] = [0, count].map((zones) => inZones(zones).profile('multi-zone'));
    expect(regressionsBetween(without!, within!)).toEqual([]);
    expect(regressionsBetween(within!, without!)).toContainEqual({ of: 'tolerance', kind: 'zone' });
  },
);

it('does not reward taking a host out of its zone', () => {
  const unplaced = () => inZones(2).with(({ hosts }) => delete hosts[2]!.failureDomain);
  expect(regressionsBetween(inZones(2), unplaced())).toEqual([{ of: 'tolerance', kind: 'zone' }]);
  expect(regressionsBetween(unplaced(), inZones(2))).toEqual([]);
});

it('still sees what becomes worse together with new zones', () => {
  const single = topology().zones(3).stacked(3).loadBalancers(1).vip('10.0.0.100');
  expect(regressionsBetween(inZones(0), single)).toContainEqual({ of: 'tolerance', kind: 'host' });
});

it('counts the errors of the designs, not those of their copies without zones', () => {
  const [single, stacked] = ['single-master', 'stacked-3-zones'].map((id) =>
    indexTopology(withAcceptedRisk(templateById(id)!.build())),
  );
  const { rows, regressions } = compareDesigns(single!, stacked!);
  expect(regressions).toEqual([]);
  expect(rows).toContainEqual({
    measure: { of: 'diagnostics', severity: 'error' },
    trend: 'equal',
  });
});
