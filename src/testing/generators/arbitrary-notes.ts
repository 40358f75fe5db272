import * as fc from 'fast-check';
import { withDesignNotes } from '../../design/model/notes.ts';
import type { Topology } from '../../design/model/topology.ts';
import { elementAtModulo } from './arbitrary-topology.ts';

/**
 * Generates functions that add notes to a design: on hosts, on failure domains and on the whole
 * design.
 */
export function arbitraryNotes(
  text: fc.Arbitrary<string>,
): fc.Arbitrary<(design: Topology) => Topology> {
  return fc
    .array(fc.tuple(text, fc.option(fc.nat(40))), { minLength: 1, maxLength: 8 })
    .map((notes) => (design) => {
      const owners = [...design.failureDomains, ...design.hosts];
      return withDesignNotes(
        design,
        notes.map(([words, at], n) => {
          const on = elementAtModulo(owners, at)?.id;
          return { id: `note-${n}`, text: words.slice(0, 1000), ...(on && { on }) };
        }),
      );
    });
}
