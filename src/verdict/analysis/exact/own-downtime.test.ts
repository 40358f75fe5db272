import { expect, it } from 'vitest';
import { indexTopology } from '../../../design/graph/topology-index.ts';
import { runToEnd } from '../../../design/model/utils/run-to-end.ts';
import { templateById } from '../../../design/model/templates/registry.ts';
import type { Topology } from '../../../design/model/topology.ts';
import { analyseExactly } from './analyse.ts';
import { availabilityOf } from './availability.ts';
import { downtimeNotes } from './downtime-notes.ts';
import { importanceWithoutRegion } from './importance-without-region.ts';
import { withOneRegion } from '../../../testing/designs/one-region.ts';

const withoutRegion = templateById('stacked-3-zones')!.build();
const design = withOneRegion(withoutRegion);

it('does not count a region that holds everything', () => {
  const around = availabilityOf(indexTopology(design))!;
  const without = availabilityOf(indexTopology(withoutRegion))!;
  expect(around.minutesPerYear).toBeGreaterThan(50);
  expect(around.own.minutesPerYear).toBeCloseTo(without.minutesPerYear, 6);
  expect(around.own.regionMinutesPerYear).toBeCloseTo(52.6, 1);
  expect(without.own.minutesPerYear).toBeCloseTo(without.minutesPerYear, 12);
  expect(without.own).toMatchObject({ region: null, regionMinutesPerYear: 0, isMeasured: true });
});

it('counts regions that the design can lose', () => {
  const regions: Topology = {
    ...withoutRegion,
    failureDomains: withoutRegion.failureDomains.map((zone) => ({ ...zone, kind: 'region' })),
  };
  const { own, minutesPerYear } = availabilityOf(indexTopology(regions))!;
  expect(own.minutesPerYear).toBe(minutesPerYear);
});

it('shares the downtime among the parts inside the region', () => {
  const inside = importanceWithoutRegion(runToEnd(analyseExactly(indexTopology(design))))!;
  const alone = runToEnd(analyseExactly(indexTopology(withoutRegion))).importance!;
  expect(inside.map(({ id }) => id).toSorted()).toEqual(alone.map(({ id }) => id).toSorted());
  for (const { id, birnbaum, fussellVesely } of alone) {
    const same = inside.find((each) => each.id === id)!;
    expect(same.birnbaum).toBeCloseTo(birnbaum, 9);
    expect(same.fussellVesely).toBeCloseTo(fussellVesely, 6);
  }
});

it('says which figures nobody has measured', () => {
  const cloud = templateById('cloud-3-zones')!.build();
  const isMeasured = (availability: Topology['assumptions']['availability']): boolean =>
    availabilityOf(indexTopology({ ...cloud, assumptions: { availability } }))!.own.isMeasured;
  expect(isMeasured({})).toBe(false);
  expect(isMeasured({ host: 0.9999 })).toBe(false);
  expect(isMeasured({ host: 0.9999, 'cloud-lb': 0.99999 })).toBe(true);
});

it('tells what the downtime leaves out', () => {
  const notes = (topology: Topology): readonly string[] =>
    downtimeNotes(topology, availabilityOf(indexTopology(topology))?.own).map(
      ({ text }) => text.en,
    );
  expect(notes(design)).toEqual([expect.stringContaining('They would add {time}')]);
  expect(notes(withoutRegion)).toEqual(['Outages of the entire region are not counted.']);
  expect(notes(templateById('single-master')!.build())[0]).toContain('has no zones');
  expect(notes(templateById('cloud-3-zones')!.build())[1]).toContain('not based on measure');
});
