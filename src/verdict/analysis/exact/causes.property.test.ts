import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { indexTopology } from '../../../design/graph/topology-index.ts';
import {
  arbitraryDesign,
  arbitrarySoundDesign,
} from '../../../testing/generators/arbitrary-design.ts';
import { withImportedVariants } from '../../../testing/generators/arbitrary-installer.ts';
import { evaluateScenario } from '../evaluate.ts';
import { availabilityOf } from './availability.ts';
import { explainDowntime } from './describe-causes.ts';

it('lists fatal combinations whose downtimes add up to that of the design', async () => {
  await fc.assert(
    fc.property(withImportedVariants(fc.oneof(arbitrarySoundDesign, arbitraryDesign)), (design) => {
      const index = indexTopology(design);
      const { causes, otherMinutes } = explainDowntime(index)!;
      const headline = availabilityOf(index)!.own.minutesPerYear;
      const total = causes.reduce((sum, { minutes }) => sum + minutes, otherMinutes);
      expect(Math.abs(total - headline)).toBeLessThan(1e-6 * (1 + headline));
      for (const failed of causes.flatMap(({ combinations }) => combinations.slice(0, 6))) {
        expect(['unavailable', 'partial']).toContain(evaluateScenario(index, { failed })[0]?.api);
      }
    }),
  );
});
