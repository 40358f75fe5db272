import { expect, it } from 'vitest';
import { parseSeconds } from './seconds.ts';

it.each([
  ['50000', 'ms', 50],
  ['10m', 's', 600],
  ['1h30m', 's', 5400],
  ['1m30', 's', 90],
  ['', 's', undefined],
  ['m', 's', undefined],
  ['1x', 's', undefined],
  // A regex that backtracks over the digits would hang on these.
  [`1${'0'.repeat(5_000)}x`, 'ms', undefined],
  [`${'1m'.repeat(5_000)}x`, 'ms', undefined],
] as const)('reads “%.20s” as a duration', (text, unit, result) => {
  expect(parseSeconds(text, unit)).toBe(result);
});
