import fc from 'fast-check';
import { expect, it } from 'vitest';
import { buildDesignBundle } from '../bundle/design-bundle.ts';
import type { Topology } from '../design/model/topology.ts';
import { arbitrarySoundDesign } from '../testing/arbitrary-design.ts';
import { arbitraryNotes } from '../testing/arbitrary-notes.ts';
import { awkwardText } from '../testing/awkward-text.ts';
import { planned, stackedDesign } from '../testing/planned.ts';
import { said } from '../testing/said.ts';
import { planChange } from './make-plan.ts';

const notes = arbitraryNotes(awkwardText());
/** The files that repeat the notes for readers, and the list of their checksums. */
const forReaders = /^(?:README\.md|topology\.json|SHA256SUMS|docs\/.*)$/;

it('gives the same verdict and config files with notes', () => {
  const configs = (design: Topology) =>
    buildDesignBundle(design, 'en').files.filter(({ path }) => !forReaders.test(path));
  fc.assert(
    fc.property(arbitrarySoundDesign, notes, (design, withNotes) => {
      expect(said(withNotes(design))).toBe(said(design));
      expect(configs(withNotes(design))).toEqual(configs(design));
    }),
    { numRuns: 8 },
  );
});

it('gives the same plan with notes', () => {
  const [three, five] = [stackedDesign(3), stackedDesign(5)];
  const [growing, shrinking] = [planned(three, five).steps, planned(five, three).steps];
  fc.assert(
    fc.property(notes, notes, (before, after) => {
      expect(planChange(before(three), after(three)).steps).toEqual([]);
      expect(planned(before(three), after(five)).steps).toEqual(growing);
      expect(planned(before(five), after(three)).steps).toEqual(shrinking);
    }),
    { numRuns: 3 },
  );
});
