import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { clientAddressOf } from '../../design/graph/endpoint-target.ts';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { survivalGoalOf } from '../../design/model/requirements/survival-goal.ts';
import { meetsToleranceDemand } from '../../verdict/analysis/meets-demand.ts';
import { verbatim } from '../../design/model/message.ts';
import { runToEnd } from '../../design/model/utils/run-to-end.ts';
import type { FailureDomainKind, Topology } from '../../design/model/topology.ts';
import {
  arbitraryLikelyDesign,
  withImportedVariants,
} from '../../testing/generators/arbitrary-installer.ts';
import { countCases } from '../../testing/generators/count-cases.ts';
import { runCommands } from '../../testing/edits/run-commands.ts';
import { topology } from '../../testing/topology-builder.ts';
import { bestRepair } from '../../advice/advise.ts';
import { loadBalancingChoices } from '../../advice/front-choices.ts';
import { recommendedChanges } from '../../advice/next-changes.ts';
import { computeTolerance } from '../../verdict/analysis/compute-tolerance.ts';
import { availabilityOf } from '../../verdict/analysis/exact/availability.ts';
import { toleranceKinds } from '../../verdict/analysis/verdict.ts';
import { changeDesign } from './change-design.ts';
import { listOffers, remedyId } from './offers.ts';
import { messageRenderer } from './voice.ts';
import { withLikelyAnswers } from '../../verdict/statement/likely-answers.ts';
import { judge } from '../../verdict/judge/judge.ts';

const voice = messageRenderer('en');
const locationNumbers = (least: number, most: number) =>
  fc.array(fc.nat(2), { minLength: least, maxLength: most, size: 'max' });

/**
 * Generates the number of the location of each master, etcd member and load balancer, for a cluster
 * in one subnet.
 */
const placement = fc.record({
  masters: locationNumbers(1, 5),
  etcd: fc.oneof(fc.constant([]), locationNumbers(1, 4)),
  balancers: locationNumbers(0, 2),
  hasVip: fc.boolean(),
});
type Placement = typeof placement extends fc.Arbitrary<infer Value> ? Value : never;
const kinds = ['zone', 'rack', 'hypervisor'] as const;

function buildPlacedCluster(
  kind: FailureDomainKind,
  { masters, etcd, balancers, hasVip }: Placement,
): Topology {
  const builder = topology().oneSegment().cluster({ endpoint: '' });
  const inLocations = (numbers: readonly number[]) => ({ in: numbers.map((n) => `place-${n}`) });
  for (const name of new Set(inLocations([0, 1, ...masters, ...etcd, ...balancers]).in))
    builder.domain(kind, name);
  if (etcd.length === 0) builder.stacked(masters.length, inLocations(masters));
  else
    builder
      .controlPlanes(masters.length, inLocations(masters))
      .externalEtcd(etcd.length, inLocations(etcd));
  builder.loadBalancers(balancers.length, inLocations(balancers));
  if (hasVip) builder[balancers.length > 0 ? 'vip' : 'kubeVip']('10.0.0.100');
  return builder.workers(2, inLocations([0, 1])).build();
}

const clusters = fc
  .tuple(fc.constantFrom(...kinds), placement)
  .map((each) => buildPlacedCluster(...each));
const designs = fc.oneof(clusters, clusters, withImportedVariants(arbitraryLikelyDesign));
const applyOffer = (design: Topology, id: string): Topology =>
  changeDesign(design, { apply: [id] }, voice);
const fastCheckOptions = (numRuns: number) => (process.env['QUORATE_FC_RUNS'] ? {} : { numRuns });

it('writes the same design through every door, and lists each result once', async () => {
  await fc.assert(
    fc.property(designs, (design) => {
      const index = indexTopology(design);
      const repair = bestRepair(index);
      fc.pre(repair !== undefined);
      const repaired = runCommands(design, ...repair.commands);
      const offers = listOffers(index);
      const [change] = runToEnd(recommendedChanges(index));
      for (const id of [remedyId, change!.id]) expect(applyOffer(design, id)).toEqual(repaired);
      const front = loadBalancingChoices(index).find(({ isRecommended }) => isRecommended)?.front;
      expect(repair.front ?? front).toBe(front);
      const words = offers.map(({ label }) => voice.tell(verbatim(label)));
      expect(words.filter((each) => each.includes('(recommended)'))).toHaveLength(1);
      const results = offers.map(({ id }) => JSON.stringify(applyOffer(design, id)));
      expect(new Set(results).size).toBe(results.length);
    }),
    fastCheckOptions(5),
  );
});

it('keeps the promise of each change, names its cost, and trades nothing', async () => {
  const [reached, renumbered] = [countCases(), countCases(2)];
  await fc.assert(
    fc.property(designs, (design) => {
      const before = indexTopology(design);
      for (const change of runToEnd(recommendedChanges(before))) {
        reached(design);
        const after = indexTopology(runCommands(design, ...change.commands));
        expect(change.verdict).toEqual(judge(after));
        expect(change.unavailability).toBe(availabilityOf(after)?.unavailability);
        const cost = change.cost.map(voice.tell).join();
        for (const { id, name, addresses } of design.hosts) {
          const now = after.hosts.get(id);
          if (now?.addresses.join() === addresses.join()) continue;
          renumbered(design);
          expect(cost).toContain(name);
          expect(before.componentsOnHost.get(id)?.map(({ kind }) => kind)).toEqual([
            'load-balancer',
          ]);
        }
        const address = clientAddressOf(before);
        expect(cost).toContain(address === clientAddressOf(after) ? '' : address);
        const [was, is] = [before, after].map(
          (each) => computeTolerance(withLikelyAnswers(each)).tolerates,
        );
        for (const kind of toleranceKinds)
          expect(is![kind]?.tolerated ?? Infinity).toBeGreaterThanOrEqual(
            was![kind]?.tolerated ?? 0,
          );
      }
    }),
    fastCheckOptions(25),
  );
});

it('ends, and never returns to a design', async () => {
  await fc.assert(
    fc.property(designs, (design) => {
      const seen = [design];
      for (let repair; (repair = bestRepair(indexTopology(seen[0]!)));) {
        const next = runCommands(seen[0]!, ...repair.commands);
        expect(seen).not.toContainEqual(next);
        expect(seen.unshift(next)).toBeLessThan(6);
      }
      fc.pre(seen.length > 1);
    }),
    fastCheckOptions(15),
  );
});

it('makes the same moves to a green verdict in zones, racks and hypervisors', async () => {
  await fc.assert(
    fc.property(placement, (placed) => {
      const [first, ...others] = kinds.map((kind) => {
        const index = indexTopology(buildPlacedCluster(kind, placed));
        const { moves = [], verdict = judge(index) } = bestRepair(index) ?? {};
        // Only a third zone raises the question about its lines.
        const asksOnlyLines = verdict.facts.map(({ fact }) => fact).join() === 'line';
        return { moves: moves.map(voice.tell), colour: asksOnlyLines ? 'green' : verdict.colour };
      });
      expect(others).toEqual([first, first]);
      expect(first?.colour).toBe('green');
    }),
    fastCheckOptions(15),
  );
});

it('adds hosts for a goal only if the result reaches it', async () => {
  const [grown, missed] = [countCases(2), countCases(2)];
  const inZones = placement.map((each) => buildPlacedCluster('zone', each));
  await fc.assert(
    fc.property(inZones, fc.constantFrom('zone+host', 'zone'), (design, survive) => {
      const after = indexTopology(changeDesign(design, { survive, apply: ['goal'] }, voice));
      const goal = survivalGoalOf(after.topology.checks);
      const isMet = meetsToleranceDemand(goal, after, computeTolerance(after));
      const hasGrown = after.hosts.size > design.hosts.length;
      if (hasGrown) grown(design);
      if (!isMet) missed(design);
      expect(hasGrown && !isMet).toBe(false);
    }),
    fastCheckOptions(12),
  );
});
