import { expect, it } from 'vitest';
import { parseHostListComments } from './mermaid-hosts.ts';

it('reads names, ranges, addresses and locations', () => {
  const text = '%% hosts of a in zone New#32;York rack R1: w[09-11].x g#58;1=fd00::9\r\n';
  const places = [
    { kind: 'zone', name: 'New York' },
    { kind: 'rack', name: 'R1' },
  ];
  expect(parseHostListComments(text).get('a')).toEqual([
    ...['w09.x', 'w10.x', 'w11.x'].map((name) => ({ name, places })),
    { name: 'g:1', address: 'fd00::9', places },
  ]);
});

it('limits a range', () => {
  expect(parseHostListComments('%% hosts of a: w[1-999999999]').get('a')).toHaveLength(3_000);
});
