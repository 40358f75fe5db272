import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { indexTopology } from '../design/graph/topology-index.ts';
import { templates } from '../design/model/templates/registry.ts';
import type { Topology } from '../design/model/topology.ts';
import { arbitraryDesign, arbitrarySoundDesign } from '../testing/generators/arbitrary-design.ts';
import { countCases } from '../testing/generators/count-cases.ts';
import { ordinaryDesign } from '../testing/generators/ordinary-design.ts';
import { colourOfStates } from '../verdict/analysis/colour-of-states.ts';
import { evaluateScenario } from '../verdict/analysis/evaluate.ts';
import { judge } from '../verdict/judge/judge.ts';
import { colourRank } from './event-outcome.ts';
import { compareVariants } from './variants.ts';

const openFacts = ['masters', 'load-balancers', 'etcd-placement', 'other-files'] as const;

const designs: fc.Arbitrary<Topology> = fc
  .tuple(
    fc.oneof(
      ordinaryDesign,
      arbitraryDesign,
      arbitrarySoundDesign,
      fc.constantFrom(...templates).map((each) => each.build()),
    ),
    fc.oneof(fc.constant([]), fc.subarray([...openFacts], { maxLength: 2 })),
  )
  .map(([design, facts]) => ({
    ...design,
    checks: { ...design.checks, unknown: facts.map((fact) => ({ fact })) },
  }));

function columnOf(design: Topology) {
  const index = indexTopology(design);
  const { rows, notes } = compareVariants([index], 'en');
  const cellsOf = (all: typeof rows) => all.map(({ name, cells }) => ({ name, ...cells[0]! }));
  return { index, cells: cellsOf(rows), notes: cellsOf(notes) };
}

/** The rows about two failures, and a site that is not drawn, are red in most good designs too. */
const isAboutOneFailure = ({ name, text }: { name: string; text: string }): boolean =>
  !/two|then/i.test(name) && !text.startsWith('API goes down if all hosts');

it('never looks better than the verdict, and explains every star', async () => {
  const [countDoubted, countStarred] = [countCases(50), countCases(20)];
  await fc.assert(
    fc.property(designs, (design) => {
      const { index, cells, notes } = columnOf(design);
      const { colour = 'green' } = judge(index);
      const shown = [...cells.filter(isAboutOneFailure), ...notes];
      const worst = Math.max(...shown.map((cell) => colourRank[cell.colour ?? 'green']));
      const hasStar = cells.some(({ text }) => text.includes('*'));
      if (colour !== 'green') countDoubted(design);
      if (hasStar) countStarred(design);
      expect(worst).toBeGreaterThanOrEqual(colourRank[colour]);
      expect(notes.some(({ text }) => text.includes('* '))).toBe(hasStar);
    }),
    { seed: 1, numRuns: 250 },
  );
});

it('says “Keeps working” or “Stops” only if that is true of every case in the row’s words', async () => {
  const count = countCases(20);
  await fc.assert(
    fc.property(fc.oneof(ordinaryDesign, arbitrarySoundDesign), (design) => {
      const { index, cells } = columnOf(design);
      const hostsWith = (wanted: string): string[] => [
        ...new Set(design.components.flatMap(({ kind, host }) => (kind === wanted ? host : []))),
      ];
      const pairs = (ids: string[]) => ids.flatMap((a, at) => ids.slice(0, at).map((b) => [a, b]));
      const zones = design.failureDomains.filter(({ kind }) => kind === 'zone');
      const cases: Record<string, string[][]> = {
        'One host fails': design.hosts.map(({ id }) => [id]),
        'Two masters fail at once': pairs(hostsWith('control-plane')),
        'Two etcd hosts fail at once': pairs(hostsWith('etcd')),
        'Two load balancers fail at once': pairs(hostsWith('load-balancer')),
        ...Object.fromEntries(zones.map(({ id, name }) => [`${name} is lost`, [[id]]])),
      };
      const claims = cells.filter(
        ({ text }) => text === 'API stays up' || text === 'API goes down',
      );
      const wrong = claims.filter(({ name, colour }) =>
        cases[name]?.some(
          (failed) => colourOfStates(evaluateScenario(index, { failed })) !== colour,
        ),
      );
      if (claims.length > 2) count(design);
      expect(wrong).toEqual([]);
    }),
    { seed: 1, numRuns: 60 },
  );
});
