import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { indexTopology, type TopologyIndex } from '../../../design/graph/topology-index.ts';
import { isUnfinished } from '../../../design/graph/sketch.ts';
import { fatalLossRule, goalMissedRule } from '../../../design/model/requirements/waivers.ts';
import { profiles } from '../../../design/model/schema/checks.ts';
import { countCases } from '../../../testing/generators/count-cases.ts';
import { inEnglish } from '../../../testing/verdict/tell-scenario.ts';
import { topology } from '../../../testing/topology-builder.ts';
import { lossAcceptanceOf } from '../../../advice/accept-loss.ts';
import { withoutNeedlessAcceptances } from '../../../advice/end-acceptances.ts';
import { compareVerdicts } from '../../../advice/consequences.ts';
import { designAfter } from '../../../advice/next-changes.ts';
import { configFaultsOf } from '../../../verdict/conditions/stops.ts';
import { undatedCheckOf } from '../../../verdict/diagnostics/run.ts';
import { isFinishedVerdict } from '../../../verdict/statement/statement.ts';
import { judge } from '../../../verdict/judge/judge.ts';
import { LineUser } from './line-user.ts';
import { afterCommands, pageEdits, type Choose } from './page-edits.ts';

/** Labs, single load balancers, two rooms and two hypervisors, most of them with a fatal loss. */
const smallClusters = fc
  .record({
    kind: fc.constantFrom('zone' as const, 'zone' as const, 'hypervisor' as const),
    places: fc.constantFrom(0, 2, 2, 3),
    masters: fc.constantFrom(1, 3, 3, 5),
    balancers: fc.constantFrom(0, 1, 1, 2),
    profile: fc.constantFrom(...profiles),
  })
  .map(({ kind, places, masters, balancers, profile }) => {
    const design = topology().profile(profile).cluster({ endpoint: '' });
    const names = ['a', 'b', 'c'].slice(0, places);
    for (const name of names) design.domain(kind, name);
    design.stacked(masters, { in: names }).loadBalancers(balancers, { in: names }).oneSegment();
    return (balancers > 1 ? design.vip('10.0.0.100') : design).build();
  });

const editKinds = ['move host', 'palette', 'counter', 'delete', 'drag onto', 'placement', 'cloud'];

const choices = fc.array(fc.noBias(fc.nat()), { minLength: 30, maxLength: 30 });

function randomEdit(index: TopologyIndex, choose: Choose): TopologyIndex {
  const [, commands] = pageEdits[choose(editKinds)!]!(index, choose);
  const next = afterCommands(index.topology, commands);
  return next === undefined
    ? index
    : indexTopology(withoutNeedlessAcceptances(indexTopology(next)));
}

it('hides only problems that the user saw, and blames only losses that are not accepted', async () => {
  const [stayed, turnedRed] = [countCases(30), countCases(5)];
  await fc.assert(
    fc.property(fc.noBias(smallClusters), choices, (design, numbers) => {
      const red = indexTopology(design);
      const acceptance = lossAcceptanceOf(red);
      fc.pre(acceptance !== undefined);
      const { diagnostics, conditional } = undatedCheckOf(red);
      const seen = new Set([...diagnostics, ...conditional].map(({ rule }) => rule));
      const start = designAfter(red, acceptance);
      expect({ ...start.topology.checks, waivers: [] }).toEqual(design.checks);

      let used = 0;
      const choose: Choose = (items) => items[numbers[used++ % numbers.length]! % items.length];
      let index = start;
      for (let edits = 0; edits < 4; edits += 1) {
        index = randomEdit(index, choose);
        const { colour, sentence, ids, accepted } = judge(index);
        if (accepted.length > 0) stayed(index.topology);
        const unseen = undatedCheckOf(index).waived.filter(({ rule, messageId }) => {
          // The acceptance's own note, and the goal that only the accepted loss misses.
          const isOwn =
            rule === fatalLossRule || (rule === goalMissedRule && messageId === 'single');
          return !isOwn && !seen.has(rule);
        });
        expect(unseen).toEqual([]);

        const isRed = colour === 'red' && inEnglish(sentence).startsWith('Fails if');
        if (!isRed) continue;
        turnedRed(index.topology);
        expect(compareVerdicts(start.topology, index.topology).isWorse).toBe(true);
        const stored = index.topology.checks.waivers.map(({ element }) => element);
        const isBlameless = ids.every((id) => stored.includes(id));
        expect(isBlameless && configFaultsOf(index).length === 0 && inEnglish(sentence)).toBe(
          false,
        );
      }
    }),
    { endOnFailure: true, numRuns: Math.max(50, fc.readConfigureGlobal().numRuns ?? 0) },
  );
});

it('ends each later red with the first buttons, which add no error', async () => {
  const [repaired, withinLocations] = [countCases(10), countCases(2)];
  await fc.assert(
    fc.property(fc.noBias(smallClusters), choices, (design, numbers) => {
      const acceptance = lossAcceptanceOf(indexTopology(design));
      fc.pre(acceptance !== undefined);
      let used = 0;
      const choose: Choose = (items) => items[numbers[used++ % numbers.length]! % items.length];
      const accepted = designAfter(indexTopology(design), acceptance);
      const index = randomEdit(randomEdit(accepted, choose), choose);
      fc.pre(!isUnfinished(index) && judge(index).colour === 'red');
      const user = new LineUser(index.topology);
      const { are } = user.clickUntilDone();
      const isFinished = isFinishedVerdict(user.assessment.statement) || are === 'cell';
      expect(isFinished || [user.sentence, ...user.story]).toBe(true);
      repaired(index.topology);
      if (user.assessment.statement.accepted.some((id) => index.domains.has(id)))
        withinLocations(index.topology);
    }),
    { endOnFailure: true, numRuns: Math.max(15, fc.readConfigureGlobal().numRuns ?? 0) },
  );
});
