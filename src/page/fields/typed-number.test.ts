import { expect, it } from 'vitest';
import { renderOnPage } from '../../design/model/message.ts';
import { readTypedNumber, steppedNumber, type NumberLimits } from './typed-number.ts';

const percent = { min: 0, max: 100, step: 0.01, isBounded: true };
const milliseconds = { min: 0, step: 0.5 };

it.each<[string, NumberLimits, number | null]>([
  ['99,99', percent, 99.99],
  ['99,999', percent, 99.999],
  ['９９。５', percent, 99.5],
  ['99.5 %', percent, 99.5],
  ['1.125', milliseconds, 1.125],
  ['1,5', milliseconds, 1.5],
  ['0,125', milliseconds, 0.125],
  ['5.', {}, 5],
  ['300', { max: 255 }, 300],
  [' ', percent, null],
])('reads %s', (text, limits, number) => {
  expect(readTypedNumber(text, limits)).toEqual({ number });
});

it.each<[string, NumberLimits, string]>([
  ['1,500', milliseconds, '1,500 could mean 1500 or 1.5.'],
  ['1,000', { max: 254 }, '1,000 could mean 1000 or 1.'],
  ['1.000', {}, '1.000 could mean 1000 or 1.'],
  ['999', percent, 'Enter a number from 0 to 100.'],
  ...['abc', '0x10', '1,000,000', '1,000.5', 'Infinity', '1e999', '٣'].map(
    (text): [string, NumberLimits, string] => [text, {}, 'Enter a number.'],
  ),
])('refuses %s', (text, limits, reason) => {
  expect(renderOnPage(readTypedNumber(text, limits).problem!, 'en')).toContain(reason);
});

it('steps within the limits', () => {
  expect(steppedNumber(99.9, { key: 'ArrowUp', shiftKey: false }, percent)).toBe('99.91');
  expect(steppedNumber(99.95, { key: 'ArrowUp', shiftKey: true }, percent)).toBe('100');
  expect(steppedNumber(1, { key: 'Home', shiftKey: false }, percent)).toBeUndefined();
});
