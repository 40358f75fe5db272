import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { arbitraryDesign } from '../../testing/generators/arbitrary-design.ts';
import { arbitraryTopology } from '../../testing/generators/arbitrary-topology.ts';
import { parseTopology } from '../model/parsing/parse-topology.ts';
import { describeChanges } from './describe-changes.ts';
import { listChanges } from './list-changes.ts';
import { cherryPickChange } from './take-changes.ts';

const design = fc.oneof(arbitraryDesign, arbitraryTopology());

it('reaches the other design by changes in any order, through designs that can be opened', async () => {
  await fc.assert(
    fc.property(
      design,
      design,
      fc.iterator(fc.nat(), { minLength: Infinity }),
      (start, goal, picks) => {
        let now = start;
        let changes = listChanges(now, goal);
        expect(describeChanges(changes, now, goal)).toHaveLength(changes.length);
        const keys = (list: typeof changes): string[] => list.map(({ key }) => key).toSorted();
        expect(keys(listChanges(goal, now))).toEqual(keys(changes));
        // Allow twice as many rounds as changes: applying one can uncover another, such as the order
        // of two new hosts.
        for (let left = changes.length * 2; changes.length > 0; left -= 1) {
          expect(left).toBeGreaterThan(0);
          const key = changes[(picks.next().value as number) % changes.length]?.key ?? '';
          now = cherryPickChange(now, goal, key).topology;
          expect(parseTopology(now)).toMatchObject({ ok: true });
          changes = listChanges(now, goal);
          expect(keys(changes)).not.toContain(key);
        }
      },
    ),
  );
});
