import fc from 'fast-check';
import { expect, it } from 'vitest';
import { arbitraryDesign, arbitrarySoundDesign } from '../../testing/arbitrary-design.ts';
import { asRunning } from '../../testing/arbitrary-installer.ts';
import { countCases } from '../../testing/count-cases.ts';
import { computeVerdict } from '../analysis/compute-verdict.ts';
import { runToEnd } from '../../design/model/run-to-end.ts';
import { availabilityOf } from '../analysis/exact/availability.ts';
import { withComparableFigures } from '../analysis/exact/figures.ts';
import { toleranceKinds } from '../analysis/verdict.ts';
import { applyCommand } from '../../design/commands/apply.ts';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { renderMessage } from '../../design/model/message.ts';
import type { Topology } from '../../design/model/topology.ts';
import { suggestChanges } from './next-changes.ts';

const comparable = (design: Topology): number | undefined =>
  availabilityOf(indexTopology(withComparableFigures(design)))?.own.unavailability;

it('suggested changes have the promised effect on any design', () => {
  const reached = countCases();
  fc.assert(
    fc.property(asRunning(fc.oneof(arbitraryDesign, arbitrarySoundDesign)), (design) => {
      const before = computeVerdict(indexTopology(design));
      for (const change of runToEnd(suggestChanges(indexTopology(design)))) {
        const result = applyCommand(design, {
          type: 'batch',
          label: change.label,
          commands: change.commands,
        });
        if (!result.ok) throw new Error(`${change.id}: ${renderMessage(result.reason, 'en')}`);
        const index = indexTopology(result.topology);
        reached(design);
        expect(change.after).toBe(comparable(result.topology));
        expect(change.before).toBe(comparable(design));
        expect(change.unavailability).toBe(availabilityOf(index)?.unavailability);
        expect(change.after).toBeLessThan(change.before);
        expect(change.hosts).toBe(result.topology.hosts.length - design.hosts.length);
        const after = computeVerdict(index);
        for (const kind of toleranceKinds) {
          const then = after.tolerates[kind]?.tolerated ?? null;
          expect(change.tolerates[kind]).toBe(then);
          const now = before.tolerates[kind]?.tolerated ?? 0;
          expect(then ?? Number.POSITIVE_INFINITY).toBeGreaterThanOrEqual(now);
        }
      }
    }),
  );
});
