/** Requirements has everything that the verdict depends on. */
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { indexTopology, type TopologyIndex } from '../design/graph/topology-index.ts';
import type { UnknownFact } from '../design/model/provenance/unknown-facts.ts';
import { failureDomainKinds } from '../design/model/schema/places.ts';
import type { Topology } from '../design/model/topology.ts';
import { failureDomainKindNames } from '../design/model/wording/kind-names.ts';
import { runCommands } from '../testing/edits/run-commands.ts';
import { countCases } from '../testing/generators/count-cases.ts';
import { topology } from '../testing/topology-builder.ts';
import { inEnglish } from '../testing/verdict/tell-scenario.ts';
import { judge } from '../verdict/judge/judge.ts';
import { conditionOf, questionOf } from '../verdict/unknown/questions.ts';
import { listBlock } from './blocks/block.ts';
import { printMarkdown } from './blocks/print-markdown.ts';
import { requestsByTopic, topicOfCondition } from './requirement-topics.ts';
import { requirementsSection } from './requirements.ts';

/** Three columns of nested locations, with all questions open that such a design can have. */
const designs: fc.Arbitrary<Topology> = fc
  .record({
    kinds: fc.subarray(['region', 'zone', 'power', 'switch', 'rack', 'hypervisor'] as const, {
      minLength: 1,
    }),
    front: fc.constantFrom('vip', 'cloud', 'devices', 'unplaced devices', 'dns'),
    storage: fc.constantFrom('local', 'local', 'shared', 'three'),
    hasStrayHost: fc.boolean(),
  })
  .map(({ kinds, front, storage, hasStrayHost }) => {
    const design = topology();
    const leaves = ['a', 'b', 'c'].map((column) =>
      kinds.reduce<string | undefined>((parent, kind) => {
        const name = `${kind[0]}${kind[2]}-${column}`;
        design.domain(kind, name, parent);
        return name;
      }, undefined)!,
    );
    design.stacked(3, { in: leaves });
    if (front === 'vip') design.loadBalancers(2, { in: leaves }).vip('10.0.0.100');
    else if (front === 'cloud') design.cloudLoadBalancer('other');
    else if (front === 'dns') design.loadBalancers(2, { in: leaves }).dnsName(['lb1', 'lb2']);
    else
      design.externalLoadBalancer(front === 'devices' ? leaves.slice(0, 2) : [], {
        siteFailover: undefined,
      });
    const built = design.build();
    built.network.hostSubnets = [];
    for (const each of built.failureDomains) delete each.ownLines;
    if (hasStrayHost) delete built.hosts[2]!.failureDomain;
    for (const [at, host] of storage === 'local' ? [] : built.hosts.entries()) {
      const id = `san-${storage === 'shared' ? 0 : at % 3}`;
      if (built.failureDomains.every((each) => each.id !== id))
        built.failureDomains.push({
          id,
          kind: 'storage',
          name: id,
          ...(storage === 'three' && { redundant: false }),
        });
      host.storage = id;
    }
    return built;
  });

const linesOf = (index: TopologyIndex): string[] =>
  printMarkdown(requirementsSection(index, false), 'en').split('\n');

const isOpenQuestion = (line: string): boolean => line.includes('Not confirmed yet');

/** Answers one question after another, and returns each answered fact with the design before it. */
function answerAll(design: Topology, choices: readonly number[]) {
  const steps: { readonly before: TopologyIndex; readonly fact: UnknownFact }[] = [];
  let index = indexTopology(design);
  for (const choice of choices) {
    const [fact] = judge(index).facts;
    const answers = (fact && questionOf(index, fact)?.answers) ?? [];
    const answer = answers[choice % answers.length];
    if (fact === undefined || answer === undefined) break;
    steps.push({ before: index, fact });
    index = indexTopology(runCommands(index.topology, ...answer.commands));
  }
  return { steps, index };
}

// The first answer is the best one, which keeps a verdict that promises something.
const choices = fc.array(fc.constantFrom(0, 0, 0, 0, 1, 3), { minLength: 8, maxLength: 8 });

it('asks for the independence of every kind of location that the verdict names', async () => {
  const count = countCases(failureDomainKinds.length + 1);
  await fc.assert(
    fc.property(designs, choices, (design, picks) => {
      const { index } = answerAll(design, picks);
      const lines = linesOf(index).filter((line) => !isOpenQuestion(line));
      for (const { kind, state } of judge(index).signs) {
        if (kind === 'host' || kind === 'component' || state !== 'good') continue;
        const names = index.topology.failureDomains.flatMap((each) =>
          each.kind === kind && /-[ab01]$/.test(each.name) ? each.name : [],
        );
        const asked = lines.filter((line) => names.every((name) => line.includes(name)));
        expect(asked.join('\n')).toMatch(
          new RegExp(`${failureDomainKindNames[kind].en}e?s\\b|separate storage arrays`),
        );
        count(kind);
      }
    }),
    { seed: 1, numRuns: 60 },
  );
});

it('lists each question of the verdict while it is open, and its requirement once it is answered', async () => {
  const count = countCases(7);
  await fc.assert(
    fc.property(designs, choices, (design, picks) => {
      for (const { before, fact } of answerAll(design, picks).steps) {
        expect(linesOf(before).filter(isOpenQuestion).join('\n')).toContain(
          inEnglish(conditionOf(before, fact)!),
        );
        const [best] = questionOf(before, fact)!.answers;
        const after = indexTopology(runCommands(before.topology, ...best!.commands));
        const { write } = requestsByTopic[topicOfCondition[fact.fact]];
        const asked = printMarkdown(listBlock(write(after)), 'en');
        expect(asked).toMatch(wordsOfAnswer[fact.fact]!);
        count(fact.fact);
      }
    }),
    { seed: 1, numRuns: 60 },
  );
});

/** What a team must read after the best answer. */
const wordsOfAnswer: Readonly<Partial<Record<UnknownFact['fact'], RegExp>>> = {
  location: /host in the location listed for it under|separate machine/,
  storage: /storage san-0 must survive/,
  line: /independent links between \S+-a, \S+-b/,
  subnet: /Stretch one layer-2 network .*across \S+-a and \S+-b|via ARP/,
  'balancer-zones': /load balancer cloud in zn-a(,| and) zn-b/,
  'device-zones': /Place the load balancer devices as follows: f5-1 in \S+ and f5-2 in /,
  'site-failover': /announces the address via BGP/,
};
