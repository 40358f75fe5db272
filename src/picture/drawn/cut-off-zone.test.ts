import { expect, it } from 'vitest';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { twoRoomsWith } from '../../testing/designs/remote-dependencies.ts';
import { designTable } from './design-table.ts';

it('labels a zone that has lost its only uplink as unreachable, and not as down', () => {
  const index = indexTopology(twoRoomsWith({ through: { office: 'a' } }));
  const { columns } = designTable(index, { language: 'en', failed: ['a'] });
  expect(columns.map(({ name, down }) => [name, down])).toEqual([
    ['a · down', true],
    ['b', false],
    ['office · unreachable', false],
  ]);
});
