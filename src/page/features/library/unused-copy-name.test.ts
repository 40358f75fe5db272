import { expect, it } from 'vitest';
import { unusedCopyName } from './unused-copy-name.ts';

const formatName = (name: string, number: number): string =>
  number === 1 ? `${name} (copy)` : `${name} (copy ${number})`;

it('a copy gets an unused name', () => {
  expect(unusedCopyName('a', new Set(['a']), formatName)).toBe('a (copy)');
  expect(unusedCopyName('a', new Set(['a', 'a (copy)', 'a (copy 2)']), formatName)).toBe(
    'a (copy 3)',
  );
  expect(unusedCopyName('𠀀'.repeat(512), new Set(), formatName).length).toBeLessThanOrEqual(
    2 * 400 + 7,
  );
});
