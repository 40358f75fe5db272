import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import {
  arbitraryDesign,
  arbitrarySoundDesign,
} from '../../../testing/generators/arbitrary-design.ts';
import { withImportedVariants } from '../../../testing/generators/arbitrary-installer.ts';
import { oracleTopology } from '../../../testing/verdict/oracle-models.ts';
import { topology } from '../../../testing/topology-builder.ts';
import { indexTopology } from '../../../design/graph/topology-index.ts';
import { elementsOfKind } from '../elements.ts';
import { failureModelOf, type FailureModel } from '../structure/failure-model.ts';
import { StructureFunction } from '../structure/structure-function.ts';
import { toleranceKinds } from '../verdict.ts';
import { smallestFatalSet } from './smallest-fatal-set.ts';

/** The first of the smallest fatal sets, found by trying every set. */
function bruteForceCutSet(
  plan: FailureModel,
  elements: readonly string[],
): readonly string[] | null {
  const fn = new StructureFunction(plan.structure);
  const chosen: string[] = [];
  const extend = (from: number, missing: number): boolean => {
    if (missing === 0) {
      fn.run();
      return !fn.survives;
    }
    for (let at = from; at <= elements.length - missing; at += 1) {
      const id = elements[at]!;
      chosen.push(id);
      fn.fail(plan.units.unitsFailingWith(id));
      if (extend(at + 1, missing - 1)) return true;
      fn.repair(plan.units.unitsFailingWith(id));
      chosen.pop();
    }
    return false;
  };
  for (let size = 0; size <= elements.length; size += 1) if (extend(0, size)) return chosen;
  return null;
}

it.each([
  ['a decision diagram', 100_000],
  ['a search, if the diagram is too large', 2],
])('finds the first smallest set with %s', async (_, mostNodes) => {
  await fc.assert(
    fc.property(
      withImportedVariants(fc.oneof(arbitraryDesign, arbitrarySoundDesign)),
      (document) => {
        const plan = failureModelOf(indexTopology(document));
        for (const kind of toleranceKinds) {
          const elements = elementsOfKind(plan, kind);
          const { counterExample, exhaustive } = smallestFatalSet(plan, elements, mostNodes);
          expect(counterExample).toEqual(bruteForceCutSet(plan, elements));
          expect(exhaustive).toBe(true);
        }
      },
    ),
  );
});

it('finds how many of 51 voters in five zones may fail', () => {
  const plan = failureModelOf(indexTopology(oracleTopology('x51-ext')));
  const tolerated = (kind: 'component' | 'zone'): number =>
    smallestFatalSet(plan, elementsOfKind(plan, kind)).tolerated;
  expect(tolerated('zone')).toBe(2);
  expect(tolerated('component')).toBe(15);
});

it('finds a lower bound if neither the diagram nor the search ends', () => {
  const design = topology().stacked(40).loadBalancers(40).vip('').build();
  // Give each load balancer different masters, so that the decision diagram exceeds its node limit.
  design.links = design.links.filter((_, at) => (at * at * 7) % 11 < 5);
  const plan = failureModelOf(indexTopology(design));
  expect(smallestFatalSet(plan, elementsOfKind(plan, 'component'))).toEqual({
    tolerated: 2,
    counterExample: null,
    exhaustive: false,
  });
});
