import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { computeTolerance } from '../../verdict/analysis/compute-tolerance.ts';
import { elementsOfKind, elementsAffectingApi } from '../../verdict/analysis/elements.ts';
import { ScenarioEvaluator } from '../../verdict/analysis/evaluate.ts';
import { failureModelOf } from '../../verdict/analysis/structure/failure-model.ts';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { buildGoalDesign } from './build.ts';
import { chooseDesigns } from './choose.ts';
import type { Survival } from '../../design/model/requirements/survival-goal.ts';
import { usualGoal, zonesNamed, type Goal } from './goal.ts';
import { hostTotal, hostCountsOfLayout, sum, type GoalFront, type GoalLayout } from './layout.ts';

const mostHosts = 5;

/** All ways to put hosts into zones. */
function allDistributions(count: number, zones: number): readonly (readonly number[])[] {
  if (zones === 1) return [[count]];
  return Array.from({ length: count + 1 }, (_, n) =>
    allDistributions(count - n, zones - 1).map((rest) => [n, ...rest]),
  ).flat();
}

function* allLayouts(zones: number): Generator<GoalLayout> {
  const none = Array.from({ length: zones }, () => 0);
  for (const masters of [1, 3, 5]) {
    const fronts: readonly GoalFront[] =
      masters === 1 ? ['direct'] : ['kube-vip', 'on-masters', 'own-hosts'];
    for (const front of fronts) {
      const balancers = front === 'own-hosts' ? [2, 3, 4] : [0];
      for (const count of balancers.filter((n) => masters + n <= mostHosts)) {
        for (const each of allDistributions(masters, zones)) {
          for (const other of count === 0 ? [none] : allDistributions(count, zones)) {
            yield { front, masters: each, etcd: none, balancers: other };
          }
        }
      }
    }
  }
}

const goalWithZones = (zones: number): Goal => ({
  ...usualGoal,
  zones: zonesNamed(['zone-a', 'zone-b', 'zone-c'].slice(0, zones)),
  mostHosts,
});

/**
 * Returns what a layout survives according to the exact analysis, as an independent check of
 * `toleranceOfLayout`.
 */
function exactSurvivalOf(layout: GoalLayout): Survival {
  const index = indexTopology(buildGoalDesign(goalWithZones(layout.masters.length), layout));
  const { host, zone } = computeTolerance(index).tolerates;
  const plan = failureModelOf(index);
  const judge = new ScenarioEvaluator(plan, elementsAffectingApi(plan));
  const survives = (failed: readonly string[]): boolean =>
    judge.stateAfter(failed).api !== 'unavailable';
  const pairs = elementsOfKind(plan, 'zone').flatMap((place) =>
    elementsOfKind(plan, 'host').map((id) => [place, id]),
  );
  const zones = zone?.tolerated ?? 0;
  return { hosts: host?.tolerated ?? 0, zones, hostToo: zones > 0 && pairs.every(survives) };
}

const known = [1, 2, 3].map((zones) =>
  [...allLayouts(zones)].map((layout) => ({ layout, survives: exactSurvivalOf(layout) })),
);

const survivesAtLeast = (has: Survival, needs: Survival): boolean =>
  has.hosts >= needs.hosts && has.zones >= needs.zones && (has.hostToo || !needs.hostToo);

it('finds a design whenever there is one, and the smallest', async () => {
  const goals = fc.record({
    room: fc.array(fc.integer({ min: 0, max: 5 }), { minLength: 1, maxLength: 3 }),
    most: fc.integer({ min: 1, max: mostHosts }),
    hosts: fc.integer({ min: 0, max: 3 }),
    zones: fc.integer({ min: 0, max: 2 }),
    hostToo: fc.boolean(),
  });
  await fc.assert(
    fc.property(goals, ({ room, most, hosts, zones, hostToo }) => {
      const isAlone = room.length === 1;
      const survive = {
        hosts,
        zones: isAlone ? 0 : zones,
        hostToo: !isAlone && zones > 0 && hostToo,
      };
      const fitting = known[room.length - 1]!.filter(
        ({ layout, survives }) =>
          survivesAtLeast(survives, survive) &&
          hostTotal(hostCountsOfLayout(layout)) <= most &&
          room.every((free, at) => layout.masters[at]! + layout.balancers[at]! <= free),
      );
      const usual = goalWithZones(room.length);
      const choices = chooseDesigns({
        ...usual,
        mostHosts: most,
        survive,
        zones: usual.zones.map((zone, at) => ({ ...zone, room: room[at]! })),
      });
      expect(choices.length > 0).toBe(fitting.length > 0);
      fc.pre(choices.length > 0);
      const fewest = Math.min(
        ...fitting.map(({ layout }) => hostTotal(hostCountsOfLayout(layout))),
      );
      expect(choices[0]!.hosts).toBe(fewest);
      for (const { layout, survives } of choices) {
        expect(exactSurvivalOf(layout)).toEqual(survives);
        expect(sum(layout.masters) + sum(layout.balancers)).toBeLessThanOrEqual(most);
      }
    }),
  );
});
