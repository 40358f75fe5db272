import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { topology } from '../../testing/topology-builder.ts';
import { indexTopology } from '../graph/topology-index.ts';
import { locationLabels } from './location-labels.ts';

/** The label of each zone. `亦庄=yz` is the zone `亦庄` with the node label `yz`. */
function labelsOfZones(zones: readonly string[]): (string | undefined)[] {
  const design = topology().zones(zones.length).stacked(zones.length).build();
  for (const [at, zone] of design.failureDomains.entries()) {
    const [name, nodeLabel] = zones[at]!.split('=');
    Object.assign(zone, { name, nodeLabel });
  }
  return design.hosts.map((host) => locationLabels(indexTopology(design), host)[0]?.value);
}

it.each([
  ['Zürich 1,2,可用区A', 'Zurich-1,zone-2,A'],
  ['亦庄,廊坊2号,fra', ',,fra'],
  ['北京A,上海a,muc', ',,muc'],
  ['亦庄=yz,fra=1', 'yz,1'],
  ['亦庄=fra,fra', ','],
])('gives the zones %s the labels %s', (zones, labels) => {
  expect(labelsOfZones(zones.split(',')).join()).toBe(labels);
});

it('gives no label twice, and none that depends on other zones or their order', async () => {
  const zones = ['亦庄', '通州', '北京A', '上海A', 'a', 'a-2', 'zone', '2', '顺义=a', '廊坊=lf'];
  await fc.assert(
    fc.property(fc.shuffledSubarray(zones, { minLength: 2 }), (chosen) => {
      const labels = labelsOfZones(chosen);
      const given = labels.filter((each) => each !== undefined);
      fc.pre(given.length > 0);
      expect(new Set(given).size).toBe(given.length);
      expect(chosen.flatMap((zone, at) => (labels[at] ? labelsOfZones([zone]) : []))).toEqual(
        given,
      );
      expect(labelsOfZones(chosen.toReversed())).toEqual(labels.toReversed());
    }),
  );
});
