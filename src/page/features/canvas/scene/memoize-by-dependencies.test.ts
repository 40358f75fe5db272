import { expect, it } from 'vitest';
import { memoizeByDependencies } from './memoize-by-dependencies.ts';

it('computes a result again only if one of its facts changed', () => {
  const remembered = memoizeByDependencies<object>();
  const host = { name: 'a' };
  const first = remembered('a', [host, 1], () => ({}));
  expect(remembered('a', [host, 1], () => ({}))).toBe(first);
  expect(remembered('b', [host, 1], () => ({}))).not.toBe(first);
  expect(remembered('a', [{ ...host }, 1], () => ({}))).not.toBe(first);
});
