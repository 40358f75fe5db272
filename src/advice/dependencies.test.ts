import { describe, expect, it } from 'vitest';
import { indexTopology } from '../design/graph/topology-index.ts';
import type { Topology } from '../design/model/topology.ts';
import { runToEnd } from '../design/model/utils/run-to-end.ts';
import { twoRoomsWith } from '../testing/designs/remote-dependencies.ts';
import { runCommands } from '../testing/edits/run-commands.ts';
import { inEnglish } from '../testing/verdict/tell-scenario.ts';
import { diagnosticTextsOf } from '../verdict/diagnostics/render.ts';
import { problemsOf } from '../verdict/diagnostics/run.ts';
import { judge } from '../verdict/judge/judge.ts';
import { lossAcceptanceOf } from './accept-loss.ts';
import { bestRepair, withRepairFixes } from './advise.ts';
import { recommendedChanges } from './next-changes.ts';

const uplink = { through: { office: 'a' } };
const array = { arrays: { san: ['a', 'lb-1', 'lb-2', 'master-1', 'master-2'] } } as const;

function repairOf(design: Topology) {
  const { moves = [], cost = [], verdict } = bestRepair(indexTopology(design)) ?? {};
  return { moves: moves.map(inEnglish), cost: cost.map(inEnglish), colour: verdict?.colour };
}

describe('the repair', () => {
  it('removes both causes if an array and an uplink depend on one room', () => {
    expect(repairOf(twoRoomsWith({ ...uplink, ...array }))).toEqual({
      moves: ['Add a link from office to b', 'Move master-2 and lb-2 from san to local disks'],
      cost: [],
      colour: 'green',
    });
  });

  it('moves only the disks that are on the wrong array', () => {
    const design = twoRoomsWith({ arrays: { san: ['a', 'lb-1', 'master-1', 'master-5'] } });
    expect(repairOf(design).moves).toEqual(['Move master-5 from san to local disks']);
  });

  it('names each array, and may leave one without hosts', () => {
    const design = twoRoomsWith({
      arrays: { one: ['a', 'master-1', 'master-2'], two: ['a', 'lb-2'] },
    });
    const failureDomains = design.failureDomains.map((each) =>
      each.kind === 'storage' ? { ...each, redundant: false } : each,
    );
    expect(repairOf({ ...design, failureDomains })).toMatchObject({
      moves: ['Move master-2 from one to local disks', 'Move lb-2 from two to local disks'],
      colour: 'green',
    });
  });

  it('is still suggested for the downtime after the risk is accepted', () => {
    const design = twoRoomsWith(uplink);
    const accepted = runCommands(design, ...lossAcceptanceOf(indexTopology(design))!.commands);
    const [change] = runToEnd(recommendedChanges(indexTopology(accepted)));
    expect(change?.moves.map(inEnglish)).toEqual(['Add a link from office to b']);
    expect(change?.minutesSaved).toBeGreaterThan(200);
  });

  it('does not leave a moved host on the array of its old zone, and says so', () => {
    const design = twoRoomsWith({ arrays: { san: ['a', 'master-1', 'master-3', 'master-5'] } });
    const hosts = design.hosts.map((each) =>
      each.failureDomain === 'office' ? { ...each, failureDomain: 'a' } : each,
    );
    expect(repairOf({ ...design, hosts })).toMatchObject({
      moves: ['Move master-5 to office'],
      cost: expect.arrayContaining(['master-5 uses local disks instead of san']),
      colour: 'green',
    });
  });
});

describe('the cause', () => {
  it.each([
    [array, 'master-2 and lb-2 have their disks on san in a', 'failure-domain/storage-elsewhere'],
    [uplink, 'the only uplink from office goes through a', 'etcd/only-line'],
    [
      { ...array, ...uplink },
      'master-2 and lb-2 have their disks on san in a, and the only uplink from office goes through a',
      'failure-domain/storage-elsewhere',
    ],
    [
      { through: { office: 'a' }, arrays: { san: ['office', 'lb-2'] } },
      'the only uplink from office goes through a',
      'etcd/only-line',
    ],
  ] as const)('is named by the verdict and by a problem with a fix: %j', (given, why, rule) => {
    const index = indexTopology(twoRoomsWith(given));
    const { sentence, cause } = judge(index);
    expect([inEnglish(sentence), cause?.rule]).toEqual([`Fails if a is lost: ${why}`, rule]);
    const problems = withRepairFixes(index, problemsOf(index));
    expect(problems.find((each) => each.rule === rule)?.fix).toBeDefined();
    const ofZone = problems.find((each) => each.rule === 'failure-domain/zone-not-survived')!;
    expect(inEnglish(diagnosticTextsOf(ofZone).message)).toContain(why);
  });

  it('is not an array if the zone holds the quorum anyway', () => {
    const design = twoRoomsWith(array);
    const hosts = design.hosts.map((each) =>
      each.failureDomain === 'office' ? { ...each, failureDomain: 'a' } : each,
    );
    const { sentence, cause } = judge(indexTopology({ ...design, hosts }));
    expect(inEnglish(sentence)).not.toContain('disks');
    expect(cause?.rule).toBe('failure-domain/zone-not-survived');
  });
});
