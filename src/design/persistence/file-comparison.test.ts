import { expect, it } from 'vitest';
import { emptyTopology } from '../model/topology.ts';
import { designJsonText } from './design-file-data.ts';
import { compareFileToDesign, type FileComparison } from './file-comparison.ts';

const documentNamed = (name: string): string => designJsonText(emptyTopology(name));
const compareWithMine = (text: string, known: readonly string[]): FileComparison =>
  compareFileToDesign({ name: 'a.topology.json', text, known, topology: emptyTopology('mine') });

it('a file is overwritten only if its content is known', () => {
  expect(compareWithMine(documentNamed('mine'), [])).toEqual({ kind: 'same' });
  expect(compareWithMine(JSON.stringify(emptyTopology('mine')), [])).toEqual({ kind: 'same' });
  expect(compareWithMine(documentNamed('old'), [documentNamed('old')])).toEqual({
    kind: 'behind',
    next: documentNamed('mine'),
  });
  expect(compareWithMine('', [''])).toEqual({ kind: 'behind', next: documentNamed('mine') });
  expect(compareWithMine(documentNamed('theirs'), [documentNamed('mine')])).toMatchObject({
    kind: 'ahead',
    topology: { metadata: { name: 'theirs' } },
  });
  expect(compareWithMine(documentNamed('theirs'), [documentNamed('old')])).toEqual({
    kind: 'parted',
  });
  expect(compareWithMine('{"half": ', [documentNamed('mine')]).kind).toBe('unreadable');
});
