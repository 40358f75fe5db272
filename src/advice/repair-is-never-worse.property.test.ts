import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { makeDesign, making } from '../../tools/check/made-designs.ts';
import { indexTopology } from '../design/graph/topology-index.ts';
import { renderMessage } from '../design/model/message.ts';
import { runToEnd } from '../design/model/utils/run-to-end.ts';
import { runCommands } from '../testing/edits/run-commands.ts';
import { arbitraryDesign } from '../testing/generators/arbitrary-design.ts';
import { countCases } from '../testing/generators/count-cases.ts';
import { ordinaryDesign } from '../testing/generators/ordinary-design.ts';
import { advise, repairInPlace } from './advise.ts';
import { compareDesigns } from './compare.ts';
import { compareVerdicts } from './consequences.ts';

it('calls no repair worse, in compare or in check --fail-on-worse', async () => {
  const repaired = countCases();
  const designs = fc.oneof(making.map(makeDesign), ordinaryDesign, arbitraryDesign);
  const property = fc.property(designs, async (source) => {
    const design = await source;
    const index = indexTopology(design);
    for (const { label, commands } of runToEnd(advise(index)).concat(repairInPlace(index) ?? [])) {
      const after = runCommands(design, ...commands);
      expect({
        repair: renderMessage(label, 'en'),
        regressions: compareDesigns(index, indexTopology(after)).regressions,
        isWorse: compareVerdicts(design, after).isWorse,
      }).toMatchObject({ regressions: [], isWorse: false });
      repaired(design);
    }
  });
  await fc.assert(property, { numRuns: Math.max(24, fc.readConfigureGlobal().numRuns ?? 0) });
});
