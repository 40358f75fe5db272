import { expect, it } from 'vitest';
import { indexTopology, type TopologyIndex } from '../design/graph/topology-index.ts';
import { factNames, type FactId } from '../design/model/provenance/unknown-facts.ts';
import type { Topology } from '../design/model/topology.ts';
import { twoRoomsWith } from '../testing/designs/remote-dependencies.ts';
import { topology } from '../testing/topology-builder.ts';
import { inEnglish } from '../testing/verdict/tell-scenario.ts';
import { judge } from '../verdict/judge/judge.ts';
import { allGuessedFacts } from '../verdict/statement/place-facts.ts';
import { assumedAnswerOf, conditionOf, isGoodAnswerLikely } from '../verdict/unknown/questions.ts';
import { eventRows } from './events.ts';
import { conditionsOfColumn } from './variant-conditions.ts';

const reliesOn = (index: TopologyIndex): string[] =>
  conditionsOfColumn(index, eventRows([index]), 0).reliesOn.map(inEnglish);

const withChecks = (design: Topology, checks: Partial<Topology['checks']>): TopologyIndex =>
  indexTopology({ ...design, checks: { ...design.checks, ...checks } });

const leftOut = [{ kind: 'column', place: 'hosts.csv:1', about: 'Notes' }] as const;

const designs = [
  twoRoomsWith({}),
  twoRoomsWith({ through: { office: 'a' } }),
  topology().stacked(2).loadBalancers(1).vip('10.0.0.100').build(),
];

it('relies on an unconfirmed import being correct, as the verdict does', () => {
  const index = withChecks(twoRoomsWith({}), { leftOut: [...leftOut] });
  expect(inEnglish(judge(index).sentence)).toMatch(/if the import is correct$/);
  expect(reliesOn(index)).toContain('* Only if the import is correct');
});

it.each(Object.keys(factNames) as FactId[])(
  'relies only on the assumed answer about %s',
  (fact) => {
    const backwards = designs.flatMap((design) =>
      [undefined, 'vip', 'lb1', 'host-m1', 'etcd'].flatMap((element) => {
        const unknown = { fact, ...(element && { element }) };
        const index = withChecks(design, { unknown: [unknown], leftOut: [...leftOut] });
        const isAssumed =
          isGoodAnswerLikely(index, unknown) ||
          allGuessedFacts(index).some((each) => each.fact === fact);
        const [better, assumed] = [conditionOf(index, unknown), assumedAnswerOf(index, unknown)];
        if (!better || !assumed || (isAssumed && inEnglish(better) === inEnglish(assumed)))
          return [];
        return reliesOn(index).filter((each) => each === `* Only if ${inEnglish(better)}`);
      }),
    );
    expect(backwards).toEqual([]);
  },
);
