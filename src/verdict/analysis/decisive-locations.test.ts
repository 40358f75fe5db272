import { expect, it } from 'vitest';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { topology } from '../../testing/topology-builder.ts';
import { areUnknownLocationsDecisive } from './decisive-locations.ts';

it.each([
  [false, false],
  [true, true],
])('the zone of a spare master decides: %s, if the goal adds a host: %s', (decides, hostToo) => {
  const design = topology()
    .zones(3)
    .controlPlanes(4)
    .externalEtcd(3)
    .externalLoadBalancer(['zone-a', 'zone-b'])
    .with(({ hosts, checks }) => {
      delete hosts[3]!.failureDomain;
      checks.goal = { hosts: 1, zones: 1, hostToo };
    });
  expect(areUnknownLocationsDecisive(indexTopology(design.build()))).toBe(decides);
});
