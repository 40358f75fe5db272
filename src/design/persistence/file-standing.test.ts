import { expect, it } from 'vitest';
import { emptyTopology } from '../model/topology.ts';
import { fileStanding, type FileComparison } from './file-comparison.ts';
import { writeDocument } from './write-document.ts';

const named = (name: string): string => writeDocument(emptyTopology(name));
const standing = (text: string, known: readonly string[]): FileComparison =>
  fileStanding({ name: 'a.topology.json', text, known, topology: emptyTopology('mine') });

it('a file is overwritten only if its content is known', () => {
  expect(standing(named('mine'), [])).toEqual({ kind: 'same' });
  expect(standing(JSON.stringify(emptyTopology('mine')), [])).toEqual({ kind: 'same' });
  expect(standing(named('old'), [named('old')])).toEqual({ kind: 'behind', next: named('mine') });
  expect(standing('', [''])).toEqual({ kind: 'behind', next: named('mine') });
  expect(standing(named('theirs'), [named('mine')])).toMatchObject({
    kind: 'ahead',
    topology: { metadata: { name: 'theirs' } },
  });
  expect(standing(named('theirs'), [named('old')])).toEqual({ kind: 'parted' });
  expect(standing('{"half": ', [named('mine')]).kind).toBe('unreadable');
});
