import { describe, expect, it } from 'vitest';
import { oracleResults, oracleTopology } from '../../../testing/verdict/oracle-models.ts';
import { indexTopology } from '../../../design/graph/topology-index.ts';
import { failureModelOf } from '../structure/failure-model.ts';
import { runToEnd } from '../../../design/model/utils/run-to-end.ts';
import { analyseExactly } from './analyse.ts';
import { unavailabilityByDiagram } from './availability.ts';
import { failureEventsOf } from './events.ts';

const results = Object.entries(oracleResults());

/** Largest relative difference that counts as rounding. */
const rounding = 1e-12;

function relativeError(found: number | undefined, expected: number): number {
  return Math.abs((found ?? Number.NaN) - expected) / expected;
}

describe('an independent tool', () => {
  it.each(results)('agrees on %s: events and probability', (name, result) => {
    const plan = failureModelOf(indexTopology(oracleTopology(name)));
    const events = failureEventsOf(plan);
    const found = unavailabilityByDiagram(plan, events, 'api-writable', 2_000_000);
    expect(events.length).toBe(result.basicEvents);
    expect(relativeError(found, Number(result.unavailability))).toBeLessThan(rounding);
  });

  it.each(results)(
    'agrees on %s: the number of minimal cut sets of every order',
    (name, result) => {
      const { cutSets, limits } = runToEnd(analyseExactly(indexTopology(oracleTopology(name))));
      expect(cutSets.countByOrder).toEqual(result.countByOrder.map(BigInt));
      expect(cutSets.completeUpTo).toBeNull();
      expect(limits).toEqual([]);
    },
  );
});

it('counts 51 voters in five zones exactly, beyond the range of doubles', () => {
  const { cutSets } = runToEnd(analyseExactly(indexTopology(oracleTopology('x51-ext'))));
  const total = cutSets.countByOrder.reduce((sum, count) => sum + count, 0n);
  expect(total).toBe(68_904_710_294_876_020_086_271n);
});
