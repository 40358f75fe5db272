import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { templates } from '../../design/model/templates/registry.ts';
import type { Topology } from '../../design/model/topology.ts';
import { arbitrarySoundDesign } from '../../testing/generators/arbitrary-design.ts';
import { answerFirstQuestion } from '../../testing/verdict/open-verdict.ts';
import { judge } from './judge.ts';

const designs = fc.oneof(
  arbitrarySoundDesign,
  fc.constantFrom(...templates).map((each) => each.build()),
);
const kinds = fc.constantFrom('row', 'guessed-role', 'file', 'kind-of-a-later-version');
const verdictOf = (design: Topology) => judge(indexTopology(design));

it('is amber instead of green until the user confirms what an import left out', async () => {
  let greens = 0;
  await fc.assert(
    fc.property(designs, kinds, (design, kind) => {
      const leftOut = [{ kind, place: 'hosts.csv:2', about: 'spare' }];
      const incomplete = { ...design, checks: { ...design.checks, leftOut } };
      const [whole, found] = [verdictOf(design), verdictOf(incomplete)];
      const isGreen = whole.colour === 'green';
      greens += Number(isGreen);
      // An amber or red verdict gets no further question.
      expect([found.colour, found.facts]).toEqual(
        isGreen ? ['amber', [{ fact: 'left-out' }]] : [whole.colour, whole.facts],
      );
      const after = isGreen ? answerFirstQuestion(incomplete, 'Confirm import').after : design;
      expect(verdictOf(after).colour).toBe(whole.colour);
    }),
  );
  expect(greens).toBeGreaterThan(0);
});
