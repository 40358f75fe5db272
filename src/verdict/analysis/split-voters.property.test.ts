import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { countCases } from '../../testing/generators/count-cases.ts';
import { inEnglish, stackedInThreeZones } from '../../testing/verdict/tell-scenario.ts';
import { describeOutageCause } from './describe-cause.ts';
import { evaluateScenario } from './evaluate.ts';
import type { Scenario } from './verdict.ts';

const index = indexTopology(stackedInThreeZones().build());

const quorumTexts = (scenario: Scenario): string[] =>
  evaluateScenario(index, scenario)
    .filter(({ causes }) => causes.includes('no-quorum'))
    .map((side) => inEnglish(describeOutageCause(index, side, 'no-quorum')));

it('says that running voters do not reach each other', () => {
  expect(quorumTexts({ failed: ['zone-c'], cuts: [['zone-a', 'zone-b']] })[0]).toBe(
    'etcd has no quorum (2 of 3 voters are up, but fewer than 2 can reach each other)',
  );
});

it('says that an isolated host does not reach the quorum', () => {
  expect(quorumTexts({ failed: [], cuts: [['host-lb1']] })).toEqual([
    'the etcd members that have quorum are unreachable from here (3 of 3 voters are up, 0 reachable)',
  ]);
});

it('calls a voter up if it runs, whatever is disconnected', async () => {
  const places = ['zone-a', 'zone-b', 'zone-c', 'host-lb1', 'host-m2'];
  const told = countCases(1);
  await fc.assert(
    fc.property(
      fc.subarray(['host-m1', 'host-m2', 'host-m3']),
      fc.array(fc.subarray(places, { minLength: 1, maxLength: 2 }), { maxLength: 3 }),
      (failed, cuts) => {
        for (const text of quorumTexts({ failed, cuts })) {
          told('no quorum');
          expect(text).toContain(`(${3 - failed.length} of 3 voters`);
          expect(text).not.toMatch(/[23] of 3 voters are up, 2 needed/);
        }
      },
    ),
  );
});
