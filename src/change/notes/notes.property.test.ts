import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { buildDesignBundle } from '../../bundle/design-bundle.ts';
import type { Topology } from '../../design/model/topology.ts';
import { arbitrarySoundDesign } from '../../testing/generators/arbitrary-design.ts';
import { arbitraryNotes } from '../../testing/generators/arbitrary-notes.ts';
import { awkwardText } from '../../testing/generators/awkward-text.ts';
import { stackedDesign } from '../../testing/plans/planned.ts';
import { printedVerdict } from '../../testing/verdict/printed-verdict.ts';
import { planChange } from '../make-plan.ts';

const notes = arbitraryNotes(awkwardText());
/**
 * The files that may change with the design's notes: documents, `topology.json` and the checksums.
 */
const forReaders = /^(?:README\.md|topology\.json|SHA256SUMS|docs\/.*)$/;

it('gives the same verdict and config files with notes', async () => {
  const configs = (design: Topology) =>
    buildDesignBundle(design, 'en').files.filter(({ path }) => !forReaders.test(path));
  await fc.assert(
    fc.property(arbitrarySoundDesign, notes, (design, withNotes) => {
      expect(printedVerdict(withNotes(design))).toBe(printedVerdict(design));
      expect(configs(withNotes(design))).toEqual(configs(design));
    }),
    { numRuns: 8 },
  );
});

it('gives the same plan with notes', async () => {
  const [three, five] = [stackedDesign(3), stackedDesign(5)];
  // Ignores each step's `topology`, which contains the notes.
  const stepsOf = (from: Topology, to: Topology) =>
    planChange(from, to).steps.map((step) => ({ ...step, topology: undefined }));
  const [growing, shrinking] = [stepsOf(three, five), stepsOf(five, three)];
  await fc.assert(
    fc.property(notes, notes, (before, after) => {
      expect(stepsOf(before(three), after(three))).toEqual([]);
      expect(stepsOf(before(three), after(five))).toEqual(growing);
      expect(stepsOf(before(five), after(three))).toEqual(shrinking);
    }),
    { numRuns: 3 },
  );
});
