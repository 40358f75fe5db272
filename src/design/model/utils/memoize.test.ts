import { expect, it } from 'vitest';
import { memoizeById, memoizeRecent } from './memoize.ts';

it('computes a result again only if one of its dependencies changed', () => {
  const remembered = memoizeById<object>();
  const host = { name: 'a' };
  const first = remembered('a', () => ({}), [host, 1]);
  expect(remembered('a', () => ({}), [host, 1])).toBe(first);
  expect(remembered('b', () => ({}), [host, 1])).not.toBe(first);
  expect(remembered('a', () => ({}), [{ ...host }, 1])).not.toBe(first);
});

it('caches recent results and drops older ones', () => {
  let computed = 0;
  const sizeOf = memoizeRecent((list: readonly number[]) => {
    computed += 1;
    return list.length;
  });
  const [first, second] = [[1], [1, 2]];
  expect([sizeOf(first), sizeOf(second), sizeOf(first)]).toEqual([1, 2, 1]);
  expect(computed).toBe(2);
  for (let other = 0; other < 20; other += 1) {
    sizeOf([other]);
    sizeOf(first);
  }
  expect(computed).toBe(22);
  sizeOf(second);
  expect(computed).toBe(23);
});
