import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { locationsIn } from '../../design/model/storage.ts';
import type { Topology } from '../../design/model/topology.ts';
import { twoRoomsAndOffice } from '../../testing/designs/two-rooms.ts';
import { arbitrarySoundDesign } from '../../testing/generators/arbitrary-design.ts';
import { withStorageAndLines } from '../../testing/generators/arbitrary-sharing.ts';
import { naiveClusterState, naiveStateForClient } from '../../testing/verdict/naive/evaluator.ts';
import { naiveHostsWithoutDisks, naiveReaches } from '../../testing/verdict/naive/routes.ts';
import { configFaultsOf } from '../conditions/stops.ts';
import { computeTolerance } from './compute-tolerance.ts';
import { evaluateScenario } from './evaluate.ts';
import { unavailabilityByDiagram } from './exact/availability.ts';
import { failureEventsOf } from './exact/events.ts';
import { failureModelOf } from './structure/failure-model.ts';
import type { Scenario } from './verdict.ts';

const rooms = twoRoomsAndOffice();
/** With a zone without hosts, through which the lines of the others can lead. */
const withHub: Topology = {
  ...rooms,
  failureDomains: [...rooms.failureDomains, { id: 'hub', kind: 'zone', name: 'hub' }],
};
const threeSites = fc.constantFrom(rooms, withHub);
const designs = withStorageAndLines(fc.oneof(arbitrarySoundDesign, threeSites)).filter(
  (design) => configFaultsOf(indexTopology(design)).length === 0,
);

const isDown = (topology: Topology, failed: readonly string[]): boolean =>
  !['available', 'degraded'].includes(naiveClusterState(topology, new Set(failed)).api);

it('agrees with the naive evaluator on single losses and on the probability of an outage', async () => {
  await fc.assert(
    fc.property(designs, (topology) => {
      const index = indexTopology(topology);
      const { single, tolerates } = computeTolerance(index);
      expect(single.map(({ state }) => state.api)).toEqual(
        single.map(({ id }) => naiveClusterState(topology, new Set([id])).api),
      );
      const examples = [tolerates.storage, tolerates.zone].flatMap((each) =>
        each?.counterExample ? [each.counterExample] : [],
      );
      expect(examples.filter((failed) => !isDown(topology, failed))).toEqual([]);

      const plan = failureModelOf(index);
      const all = failureEventsOf(plan).filter(({ id }) => index.elements.has(id));
      const rank = ({ kind }: { kind: string }) => (['storage', 'zone'].includes(kind) ? 0 : 1);
      const chosen = all.toSorted((a, b) => rank(a) - rank(b)).slice(0, 7);
      const events = all.flatMap((each) =>
        chosen.includes(each) ? { ...each, unavailability: 0.3 } : [],
      );
      let expected = 0;
      for (let set = 0; set < 2 ** events.length; set += 1) {
        const failed = events.filter((_, at) => (set >> at) % 2 === 1).map(({ id }) => id);
        if (isDown(topology, failed))
          expected += 0.3 ** failed.length * 0.7 ** (events.length - failed.length);
      }
      expect(unavailabilityByDiagram(plan, events, 'api-writable', 1e6)).toBeCloseTo(expected, 12);
    }),
    { numRuns: 8 },
  );
});

it('agrees with the naive evaluator on cuts, for a client on any host', async () => {
  const someCuts = fc.array(fc.tuple(fc.nat(40), fc.option(fc.nat(40), { freq: 3 })), {
    minLength: 1,
    maxLength: 3,
  });
  let [withoutDisks, inCircles] = [0, 0];
  await fc.assert(
    fc.property(
      designs,
      someCuts,
      fc.array(fc.nat(), { maxLength: 1 }),
      (topology, drawn, picks) => {
        const locations = locationsIn(topology);
        const places = [...locations, ...locations, ...topology.hosts].map(({ id }) => id);
        const at = (n: number): string => places[n % places.length]!;
        const cuts = drawn
          .map(([a, b]) => (b === null ? [at(a)] : [at(a), at(b)]))
          .filter(([a, b]) => a !== b);
        const failed = picks.map(at);
        const diskless = naiveHostsWithoutDisks(topology, cuts);
        withoutDisks += Number(diskless.length > 0);
        inCircles += Number(
          locations.some((one) =>
            locations.some(({ id, through }) => one.through === id && through === one.id),
          ),
        );
        const hosts = topology.hosts.map(({ id }) => id);
        const reached = new Map(
          hosts.map((x) => [x, new Set(hosts.filter((y) => naiveReaches(topology, cuts, x, y)))]),
        );
        const reaches = (x: string, y: string): boolean =>
          reached.get(x)?.has(y) ?? naiveReaches(topology, cuts, x, y);
        for (const state of evaluateScenario(indexTopology(topology), { failed, cuts })) {
          for (const client of state.hosts) {
            const { api, up, usable } = naiveStateForClient(
              topology,
              new Set([...failed, ...diskless]),
              { client, reaches, leaderPlaces: cuts.flat() },
            );
            expect([state.api, state.up, state.usableControlPlanes]).toEqual([api, up, usable]);
          }
        }
      },
    ),
    { numRuns: 100 },
  );
  expect(Math.min(withoutDisks, inCircles)).toBeGreaterThan(4);
});

it('treats a partition of zones like the cuts between its sides', async () => {
  const sides = fc.array(fc.boolean(), { minLength: 4, maxLength: 4 });
  await fc.assert(
    fc.property(withStorageAndLines(threeSites), sides, (topology, isLeft) => {
      const zones = locationsIn(topology).map(({ id }) => id);
      const left = zones.filter((_, at) => isLeft[at]);
      const cuts = left.flatMap((a) => zones.flatMap((b) => (left.includes(b) ? [] : [[a, b]])));
      const apiByHosts = (scenario: Scenario) =>
        evaluateScenario(indexTopology(topology), scenario)
          .map(({ hosts, api }) => `${hosts.join()} ${api}`)
          .toSorted();
      expect(apiByHosts({ failed: [], partition: [left] })).toEqual(
        apiByHosts({ failed: [], cuts }),
      );
    }),
  );
});
