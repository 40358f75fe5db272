import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  arbitraryDesign,
  arbitrarySoundDesign,
} from '../../../testing/generators/arbitrary-design.ts';
import { withImportedVariants } from '../../../testing/generators/arbitrary-installer.ts';
import { countCases } from '../../../testing/generators/count-cases.ts';
import { naiveClusterState } from '../../../testing/verdict/naive/evaluator.ts';
import { indexTopology } from '../../../design/graph/topology-index.ts';
import { configFaultsOf } from '../../conditions/stops.ts';
import type { Topology } from '../../../design/model/topology.ts';
import { failureModelOf } from '../structure/failure-model.ts';
import { StructureFunction } from '../structure/structure-function.ts';
import { analyseExactly, usualNodes } from './analyse.ts';
import { runToEnd } from '../../../design/model/utils/run-to-end.ts';
import { services, type ClusterService } from './analysis.ts';
import { unavailabilityByDiagram } from './availability.ts';
import { listCutSets } from './cut-set-listing.ts';
import { failureEventsOf, type PlannedEvent } from './events.ts';

/** Number of elements that can fail in a design for which every set of failures is tried. */
const mostEvents = 12;

const processes = ['keepalived', 'proxy', 'kube-controller-manager', 'kube-scheduler', 'kube-vip'];

const figure = fc.oneof(
  { weight: 60, arbitrary: fc.constantFrom(0.3, 0.5, 0.9, 0.99, 0.999_95) },
  { weight: 1, arbitrary: fc.constant(0) },
);

/** Edits that misconfigure a design, so that some of its parts never work. */
const problems: Readonly<Record<string, (topology: Topology) => void>> = {
  http: ({ components }) => {
    const balancer = components.find((each) => each.kind === 'load-balancer');
    if (balancer) balancer.mode = 'http';
  },
  anonymous: ({ cluster }) => {
    cluster.apiServerOptions = [{ name: 'anonymous-auth', value: 'false' }];
  },
  etcdFirewall: (topology) => blockAllBut(topology, ['tcp/6443', 'tcp/2380']),
  apiFirewall: (topology) => blockAllBut(topology, ['vrrp', 'tcp/2379-2380']),
  subnet: ({ endpoints, hosts }) => {
    hosts.forEach((host, at) => (host.addresses = [`10.0.${at % 2}.${at + 1}`]));
    for (const each of endpoints) {
      if (each.kind === 'vip' || each.kind === 'kube-vip') each.address = '10.0.0.100';
    }
  },
  election: ({ etcdClusters: [cluster] }) => {
    if (cluster) cluster.electionTimeout = 60_000;
  },
  passwords: ({ endpoints }) => {
    for (const each of endpoints) {
      if (each.kind === 'vip') each.faults = [{ kind: 'vrrp-differs', place: 'keepalived.conf:1' }];
    }
  },
};

function blockAllBut({ failureDomains: [domain], network }: Topology, allow: string[]): void {
  if (domain) network.firewalls = [{ failureDomain: domain.id, allow }];
}

/**
 * Random designs with random availabilities. Elements beyond `mostEvents` are set never to fail, to
 * keep brute force feasible.
 */
const assumedDesign = fc
  .record({
    design: withImportedVariants(fc.oneof(arbitraryDesign, arbitrarySoundDesign)),
    figures: fc.array(figure, {
      minLength: mostEvents,
      maxLength: mostEvents,
    }),
    /** Offset that selects which elements can fail, if there are more than `mostEvents`. */
    start: fc.nat(30),
    processes: fc.subarray([...processes, 'etcd-space'], { maxLength: 2 }),
    wrong: fc.subarray(Object.keys(problems), { maxLength: 2 }),
  })
  .map(({ design, figures, start, processes: own, wrong }) => {
    const topology: Topology = structuredClone(design);
    for (const name of wrong) problems[name]!(topology);
    for (const process of own) topology.assumptions.availability[process as 'keepalived'] = 0.9;
    const events = failureEventsOf(failureModelOf(indexTopology(topology)));
    const elements = new Map<string, { availability?: number | undefined }>(
      [...topology.failureDomains, ...topology.hosts, ...topology.components].map((each) => [
        each.id,
        each,
      ]),
    );
    for (const each of topology.endpoints)
      if (each.kind === 'cloud-lb') elements.set(each.id, each);
    const own_ = events.filter(({ id }) => elements.has(id));
    const room = Math.max(0, mostEvents - (events.length - own_.length));
    own_.forEach(({ id }, at) => {
      const turn = (at + start) % own_.length;
      elements.get(id)!.availability = turn < room ? figures[turn]! : 1;
    });
    return topology;
  })
  .filter(
    (topology) => failureEventsOf(failureModelOf(indexTopology(topology))).length <= mostEvents,
  );

/**
 * Whether each service is unavailable, for every set of failures. The bits of the index are the
 * set.
 */
function truthTables(topology: Topology, events: readonly PlannedEvent[]) {
  const { structure } = failureModelOf(indexTopology(topology));
  const fn = new StructureFunction(structure);
  const down = Object.fromEntries(
    services.map((service) => [service, new Uint8Array(2 ** events.length)]),
  ) as Record<ClusterService, Uint8Array>;
  for (let set = 0; set < 2 ** events.length; set += 1) {
    fn.reset();
    events.forEach(({ kills }, at) => {
      if ((set >> at) % 2 === 1) fn.fail(kills);
    });
    fn.run();
    down['api-writable'][set] = fn.writable ? 0 : 1;
    down['api-readable'][set] = fn.survives ? 0 : 1;
    down.controllers[set] = fn.controllerManager && fn.scheduler ? 0 : 1;
  }
  return down;
}

function probabilityOf(down: Uint8Array, events: readonly PlannedEvent[]): number {
  let sum = 0;
  down.forEach((failed, set) => {
    if (failed === 0) return;
    sum += events.reduce(
      (product, { unavailability }, at) =>
        product * ((set >> at) % 2 === 1 ? unavailability : 1 - unavailability),
      1,
    );
  });
  return sum;
}

/** Fatal sets without a fatal proper subset. */
function minimalSets(down: Uint8Array): number[] {
  const minimal: number[] = [];
  const bits = (set: number): number => set.toString(2).replaceAll('0', '').length;
  const failing = [...down.keys()].filter((set) => down[set] === 1);
  for (const set of failing.toSorted((a, b) => bits(a) - bits(b))) {
    if (!minimal.some((small) => (small & set) === small)) minimal.push(set);
  }
  return minimal;
}

/** The relative difference from the expected value, or the absolute one if that is 0. */
function relativeError(found: number | undefined, expected: number): number {
  return Math.abs((found ?? Number.NaN) - expected) / (expected === 0 ? 1 : expected);
}

describe('the exact analysis against every set of failures', () => {
  it('finds the probability of every service', async () => {
    await fc.assert(
      fc.property(assumedDesign, (topology) => {
        const plan = failureModelOf(indexTopology(topology));
        const events = failureEventsOf(plan);
        const down = truthTables(topology, events);
        for (const service of services) {
          const expected = probabilityOf(down[service], events);
          const diagram = unavailabilityByDiagram(plan, events, service, 1_000_000);
          expect(relativeError(diagram, expected)).toBeLessThan(1e-12);
        }
      }),
    );
  });

  it('finds exactly the minimal cut sets, even if more failures help', async () => {
    await fc.assert(
      fc.property(assumedDesign, (topology) => {
        const index = indexTopology(topology);
        const events = failureEventsOf(failureModelOf(index));
        const minimal = minimalSets(truthTables(topology, events)['api-writable']);
        const expected = minimal
          .filter((set) => set !== 0)
          .map((set) => events.filter((_, at) => (set >> at) % 2 === 1).map(({ id }) => id));
        const { cutSets, groups } = runToEnd(analyseExactly(index));
        const orders = [...cutSets.countByOrder.keys()].map((at) => at + 1);
        const listing = listCutSets(index, usualNodes)!;
        // Read the cut sets page by page, as the user does.
        const found = orders.flatMap((order) =>
          Array.from(
            { length: Math.ceil(Number(listing.countByOrder[order - 1]) / 7) },
            (_, page) => listing.sets(order, 7 * page, 7),
          ).flat(),
        );
        const sorted = (sets: readonly (readonly string[])[]): string[] =>
          sets.map((set) => [...set].sort().join(' ')).sort();
        expect(sorted(found)).toEqual(sorted(expected));
        expect(cutSets.countByOrder.map(Number)).toEqual(
          orders.map((order) => expected.filter(({ length }) => length === order).length),
        );
        const told = groups.reduce((sum, { count }) => sum + count, 0);
        expect(told).toBe(expected.filter(({ length }) => length <= 6).length);
      }),
    );
  });

  it('computes the importance of each element', async () => {
    const reached = countCases();
    await fc.assert(
      fc.property(assumedDesign, (topology) => {
        const index = indexTopology(topology);
        const events = failureEventsOf(failureModelOf(index));
        const down = truthTables(topology, events)['api-writable'];
        const whole = probabilityOf(down, events);
        const given = (at: number, unavailability: number): number =>
          probabilityOf(
            down,
            events.map((event, i) => (i === at ? { ...event, unavailability } : event)),
          );
        const { importance } = runToEnd(analyseExactly(index));
        for (const { id, birnbaum, fussellVesely } of importance ?? []) {
          const at = events.findIndex((event) => event.id === id);
          reached(topology);
          expect(birnbaum).toBeCloseTo(given(at, 1) - given(at, 0), 11);
          const share = whole === 0 ? 0 : (whole - given(at, 0)) / whole;
          expect(fussellVesely).toBeCloseTo(share, 8);
        }
      }),
    );
  });

  it('agrees with the independent implementation of “survives”', async () => {
    await fc.assert(
      fc.property(
        assumedDesign,
        fc.array(fc.nat(), { minLength: 1, maxLength: 12 }),
        (topology, picks) => {
          const index = indexTopology(topology);
          const events = failureEventsOf(failureModelOf(index));
          const down = truthTables(topology, events);
          const stopped = configFaultsOf(index).flatMap(({ ids }) => ids);
          // Skip designs that the naive evaluator cannot model. It ignores addresses, and fails
          // only whole elements and processes.
          fc.pre(topology.hosts.every(({ addresses }) => addresses.length === 0));
          fc.pre(stopped.every((id) => /^[^:]+(?::(?:proxy|keepalived|kube-[a-z-]+))?$/.test(id)));
          for (const pick of picks) {
            const set = pick % 2 ** events.length;
            const failed = events.filter((_, at) => (set >> at) % 2 === 1).map(({ id }) => id);
            const { api } = naiveClusterState(topology, new Set([...failed, ...stopped]));
            expect(down['api-writable'][set]).toBe(['available', 'degraded'].includes(api) ? 0 : 1);
          }
        },
      ),
    );
  });
});
