import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { renderMessage } from '../../design/model/message.ts';
import {
  arbitraryLikelyDesign,
  withImportedVariants,
} from '../../testing/generators/arbitrary-installer.ts';
import { countCases } from '../../testing/generators/count-cases.ts';
import { judge } from '../judge/judge.ts';

it('says “Survives” after “Fails” only of another kind of loss', async () => {
  const reached = countCases(10);
  await fc.assert(
    fc.property(withImportedVariants(arbitraryLikelyDesign), (design) => {
      const index = indexTopology(design);
      const { sentence, notes, ids } = judge(index);
      const [first = '', ...more] = [sentence, ...notes].map((each) => renderMessage(each, 'en'));
      const survived = more.find((each) => each.startsWith('Survives'))?.split(', if ')[0] ?? '';
      const fatal = first.startsWith('Fails') && survived !== '' ? ids : [];
      const contradicted = fatal.filter((id) => {
        reached(design);
        if (index.components.has(id)) return !survived.includes('complete failure');
        return survived.includes(index.domains.get(id)?.kind ?? 'host');
      });
      expect(contradicted, `${first}. ${survived}`).toEqual([]);
    }),
    { numRuns: 200 },
  );
});
