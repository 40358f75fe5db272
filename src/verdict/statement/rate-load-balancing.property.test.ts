import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { countCases } from '../../testing/generators/count-cases.ts';
import { ordinaryDesign } from '../../testing/generators/ordinary-design.ts';
import { loadBalancingChoices } from '../../advice/front-choices.ts';

it('marks each front like its verdict, if another front shows that the rest is sound', async () => {
  const count = countCases();
  await fc.assert(
    fc.property(ordinaryDesign, (design) => {
      const choices = loadBalancingChoices(indexTopology(design));
      fc.pre(choices.some(({ verdict }) => verdict.colour === 'green'));
      count(design);
      // Skip `nodeProxy`. Its verdict is green for the nodes, while its mark also rates clients
      // outside the cluster.
      for (const { front, mark, verdict } of choices.filter((each) => each.front !== 'nodeProxy'))
        expect([front, mark.colour]).toEqual([front, verdict.colour]);
    }),
    { numRuns: 30 },
  );
});
