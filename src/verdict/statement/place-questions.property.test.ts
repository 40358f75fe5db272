import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { applyCommand } from '../../design/commands/apply.ts';
import type { Command } from '../../design/commands/command.ts';
import {
  domainChain,
  indexTopology,
  type TopologyIndex,
} from '../../design/graph/topology-index.ts';
import { unplacedHosts } from '../../design/graph/unplaced.ts';
import { countCases } from '../../testing/generators/count-cases.ts';
import { topology } from '../../testing/topology-builder.ts';
import { unknownLocations } from '../unknown/location-question.ts';
import { questionOf, type FactAnswer } from '../unknown/questions.ts';
import { explainScenario } from '../analysis/scenario/explain-scenario.ts';
import { evaluateScenario } from '../analysis/evaluate.ts';
import { renderMessage } from '../../design/model/message.ts';
import { summariseFailure } from './say-failure.ts';
import { allGuessedFacts, placementUnknowns } from './place-facts.ts';
import { isSiteKind } from '../../design/model/requirements/survival-goal.ts';
import { fullVerdictText, type SaidVerdict, type Sign } from './statement.ts';
import { judge } from '../judge/judge.ts';

/** One to five sites, with every host in a location. */
const placed = fc
  .record({
    sites: fc.integer({ min: 1, max: 5 }),
    regions: fc.constantFrom(0, 0, 1, 1, 3),
    inner: fc.constantFrom(undefined, undefined, 'rack', 'hypervisor', 'power', 'switch'),
    masters: fc.constantFrom(3, 3, 5),
    isStacked: fc.boolean(),
    front: fc.constantFrom('vip', 'kube-vip', 'proxy'),
    subnet: fc.constantFrom('shared', 'shared', 'unsaid', 'separate'),
  })
  .map(({ sites, regions, inner, masters, isStacked, front, subnet }) => {
    const design = topology();
    const zones = Array.from({ length: sites }, (_, at) => `dc${at}`);
    for (let at = 0; at < regions; at += 1) design.domain('region', `r${at}`);
    zones.forEach((zone, at) =>
      design.domain('zone', zone, regions > 0 ? `r${at % regions}` : undefined),
    );
    const inside = ['a', 'b'].flatMap((letter) =>
      zones.map((zone) => ({ zone, name: `${zone}-${letter}` })),
    );
    if (inner !== undefined) for (const { zone, name } of inside) design.domain(inner, name, zone);
    const place = { in: inner === undefined ? zones : inside.map(({ name }) => name) };
    if (isStacked) design.stacked(masters, place);
    else design.controlPlanes(2, place).externalEtcd(masters, place);
    design.workers(1, place);
    if (front === 'vip') design.loadBalancers(2, place).vip('10.0.0.100');
    else if (front === 'kube-vip') design.kubeVip('10.0.0.100');
    else design.nodeProxy();
    if (subnet === 'shared') return design.oneSegment().build();
    return design
      .with(({ hosts, network }) => {
        for (const host of hosts) host.addresses = [];
        network.hostSubnets =
          subnet === 'unsaid'
            ? []
            : zones.map((failureDomain) => ({ cidr: '', stretched: false, failureDomain }));
      })
      .build();
  });

/** Also confirms the links of a zone that an answer adds, which is not a question about a location. */
function afterAnswer(index: TopologyIndex, { label, commands }: FactAnswer): TopologyIndex {
  const { topology: design } = afterCommand(index, { type: 'batch', label, commands });
  const failureDomains = design.failureDomains.map((each) =>
    each.kind === 'zone' ? { ...each, ownLines: true } : each,
  );
  return indexTopology({ ...design, failureDomains });
}

function afterCommand(index: TopologyIndex, command: Command): TopologyIndex {
  const result = applyCommand(index.topology, command);
  if (!result.ok) throw new Error('refused');
  return indexTopology(result.topology);
}

const atLeast = (runs: number) => ({
  numRuns: Math.max(runs, fc.readConfigureGlobal().numRuns ?? 0),
});

/**
 * Pairs of a host index and the number of further enclosing failure domains that this host is moved
 * out of.
 */
const exits = fc.array(fc.tuple(fc.nat(20), fc.nat(2)), { minLength: 1, maxLength: 4 });

function withHostMovedOut(
  index: TopologyIndex,
  [at, levels]: readonly [number, number],
): TopologyIndex {
  const { id, failureDomain } = index.topology.hosts[at % index.hosts.size]!;
  const outer = domainChain(index, failureDomain)[levels + 1];
  return afterCommand(index, { type: 'move-host', host: id, failureDomain: outer?.id ?? null });
}

/** Each badge of `promised` is in `given`. Only the count of locations inside a site may be higher. */
function expectPromisesKept(promised: readonly Sign[], given: readonly Sign[]): void {
  for (const { kind, count, state } of promised) {
    const found = given.find((each) => each.kind === kind && each.state === state)?.count ?? 0;
    const isExact = ['component', 'host', 'zone', 'region'].includes(kind);
    expect([kind, isExact ? found : Math.min(found, count)]).toEqual([kind, count]);
  }
}

it('taking a host out of its location never gives a better verdict without a condition', async () => {
  const looksBetter = countCases(3);
  await fc.assert(
    fc.property(placed, exits, (design, moves) => {
      let index = indexTopology(design);
      for (const move of moves) {
        const before = judge(index);
        index = withHostMovedOut(index, move);
        const after = judge(index);
        const isBetter = after.likely === 'survives' && before.state !== 'survives';
        if (isBetter && before.likely !== 'survives') looksBetter(design);
        expect(isBetter && after.condition === undefined).toBe(false);
        const sure = after.signs.filter(({ state }) => state === 'good');
        expectPromisesKept(sure, before.signs);
      }
    }),
    atLeast(40),
  );
});

it('any answers end the questions, and each keeps the stated locations', async () => {
  const asked = countCases(20);
  await fc.assert(
    fc.property(placed, exits, fc.nat(20), (design, moves, choice) => {
      let index = moves.reduce(withHostMovedOut, indexTopology(design));
      for (
        let [fact] = placementUnknowns(index);
        fact !== undefined;
        [fact] = placementUnknowns(index)
      ) {
        const { answers } = questionOf(index, fact)!;
        const after = afterAnswer(index, answers[choice % answers.length]!);
        asked(design);
        expect(unplacedHosts(after).length).toBeLessThan(unplacedHosts(index).length);
        expect(hostDomainPairs(after)).toEqual(expect.arrayContaining(hostDomainPairs(index)));
        index = after;
      }
    }),
    atLeast(60),
  );
});

it('a failure that answers make fatal is amber and has a condition', async () => {
  const decided = countCases(15);
  const stops = (index: TopologyIndex, id: string): boolean =>
    evaluateScenario(index, { failed: [id] })[0]!.api === 'unavailable';
  await fc.assert(
    fc.property(placed, exits, fc.nat(20), (design, moves, choice) => {
      const index = moves.reduce(withHostMovedOut, indexTopology(design));
      const after = allGuessedFacts(index).reduce((now, fact) => {
        const answers = questionOf(now, fact)?.answers ?? [];
        const answer = answers[choice % answers.length];
        return answer
          ? afterCommand(now, { type: 'batch', label: answer.label, commands: answer.commands })
          : now;
      }, index);
      for (const id of [...index.domains.keys(), ...index.hosts.keys()]) {
        if (stops(index, id) || !stops(after, id)) continue;
        const scenario = { failed: [id] };
        const said = summariseFailure(index, {
          scenario,
          report: explainScenario(index, scenario),
        })!;
        decided(design);
        expect(`${id} ${said.colour} ${renderMessage(said.result, 'en')}`).toMatch(
          / amber .*, if /,
        );
      }
    }),
    atLeast(120),
  );
});

function hostDomainPairs(index: TopologyIndex): string[] {
  return index.topology.hosts.flatMap((host) =>
    domainChain(index, host.failureDomain).map(({ id }) => `${host.id} ${id}`),
  );
}

it('the good answers give what the verdict promised', async () => {
  const promised = countCases(10);
  await fc.assert(
    fc.property(placed, exits, (design, moves) => {
      let index = moves.reduce(withHostMovedOut, indexTopology(design));
      const before = judge(index);
      fc.pre(before.likely === 'survives' && before.facts.length > 0);
      for (
        let [fact] = placementUnknowns(index);
        fact !== undefined;
        [fact] = placementUnknowns(index)
      ) {
        const { label, commands } = questionOf(index, fact)!.answers[0]!;
        index = afterCommand(index, { type: 'batch', label, commands });
      }
      promised(design);
      const good = before.signs.map((sign) => ({ ...sign, state: 'good' as const }));
      const given = judge(index).signs.map((sign) => ({ ...sign, state: 'good' as const }));
      expect(judge(index).likely).toBe('survives');
      expect(given).toHaveLength(good.length);
      expectPromisesKept(good, given);
    }),
    atLeast(30),
  );
});

/** The verdicts after all possible answers to the questions about locations. */
function verdictsAfterAnswers(index: TopologyIndex): SaidVerdict[] {
  const [fact] = unknownLocations(index);
  if (fact === undefined) return [judge(index)];
  return questionOf(index, fact)!.answers.flatMap((answer) =>
    verdictsAfterAnswers(afterAnswer(index, answer)),
  );
}

const asksForLocation = (index: TopologyIndex): boolean =>
  placementUnknowns(index).some(({ fact }) => fact === 'location');

/** Every answer gives the same colour, and keeps each promise of the verdict. */
function expectNoAnswerIsWorse(index: TopologyIndex): void {
  const { colour, signs } = judge(index);
  for (const after of verdictsAfterAnswers(index)) {
    expect(after.colour).toBe(colour);
    expectPromisesKept(signs, after.signs);
  }
}

it('asks where a host stands unless every answer gives the same verdict', async () => {
  const spared = countCases();
  // The needs name the zones with a part of the API, so they can differ.
  const look = (said: SaidVerdict): string =>
    `${said.colour} ${renderMessage(fullVerdictText({ ...said, needs: [] }), 'en')}`;
  await fc.assert(
    fc.property(placed, fc.nat(20), fc.nat(1), (design, at, levels) => {
      const index = withHostMovedOut(indexTopology(design), [at, levels]);
      fc.pre(unplacedHosts(index).length > 0);
      const isSpared = !asksForLocation(index);
      if (isSpared) spared(design);
      if (isSpared) expectNoAnswerIsWorse(index);
      // Only an answer about a location inside a site may improve the verdict.
      const isOfSites = unplacedHosts(index).every(({ kind }) => isSiteKind(kind));
      const looks = isSpared && isOfSites ? verdictsAfterAnswers(index).map(look) : [];
      expect(looks.filter((each) => each !== look(judge(index)))).toEqual([]);
    }),
    atLeast(120),
  );
});

it('does not ask about the inside of zones if the design survives the loss of any zone', async () => {
  const spared = countCases(15);
  const hosts = fc.uniqueArray(fc.nat(20), { minLength: 1, maxLength: 3 });
  await fc.assert(
    fc.property(placed, hosts, (design, moved) => {
      const whole = indexTopology(design);
      const index = moved.reduce((now, at) => withHostMovedOut(now, [at, 0]), whole);
      const kinds = unplacedHosts(index).map(({ kind }) => kind);
      fc.pre(kinds.length > 0 && !kinds.some(isSiteKind));
      fc.pre(judge(whole).signs.some(({ kind, state }) => kind === 'zone' && state === 'good'));
      spared(design);
      expect(asksForLocation(index)).toBe(false);
      expectNoAnswerIsWorse(index);
    }),
    atLeast(15),
  );
});
