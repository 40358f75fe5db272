import { expect, it } from 'vitest';
import { textTable } from './text-table.ts';

it('aligns columns by their width in a terminal, without trailing spaces', () => {
  const rows = [['zone', '1', ''], ['可用区', '10', 'x'], ['a']];
  expect(textTable(rows)).toBe('zone    1\n可用区  10  x\na');
  expect(textTable([])).toBe('');
});
