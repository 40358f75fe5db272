import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { printHostListComments, parseHostListComments } from './mermaid-hosts.ts';

const word = fc.oneof(fc.string({ minLength: 1 }), fc.string({ minLength: 1, unit: 'binary' }));
const pool = fc
  .tuple(word, fc.nat(120), fc.nat(3), fc.integer({ min: 1, max: 15 }), fc.string())
  .map(([head, from, digits, length, tail]) =>
    Array.from({ length }, (_, n) => head + String(from + n).padStart(digits, '0') + tail),
  );

it('reads back any names, addresses and locations from harmless comments', async () => {
  const pools = fc.array(pool, { minLength: 1, maxLength: 3 });
  const address = fc.constantFrom(undefined, undefined, '10.0.0.1', 'fd00::');
  await fc.assert(
    fc.property(pools, address, word, (names, own, rack) => {
      const places = [{ kind: 'rack', name: rack }];
      const hosts = names.flat().map((name) => ({ name, address: own, places }));
      const lines = printHostListComments('workers', hosts);
      expect(lines.filter((line) => !/^%% [^%{}<>`\r\n]+$/.test(line))).toEqual([]);
      expect(parseHostListComments(lines.join('\r\n')).get('workers')).toEqual(hosts);
    }),
  );
});

it('limits a range', () => {
  expect(parseHostListComments('%% hosts of a: w[1-999999999]').get('a')).toHaveLength(3_000);
});
