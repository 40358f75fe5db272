import { describe, expect, it } from 'vitest';
import { renderMessage } from '../../../design/model/message.ts';
import {
  availabilityAndDowntime,
  availabilityText,
  downtimeText,
  fromPercent,
  availabilityPercent,
  percentageText,
  toPercent,
} from './availability-text.ts';

describe('availabilityPercent', () => {
  it.each([
    [0.0013, '99.87'],
    [0.00018, '99.982'],
    [5.5e-6, '99.99945'],
    [1.04e-4, '99.990'],
    [0.1, '90'],
    [0.5, '50'],
    [0.6, '40'],
    [0.9999, '0.010'],
    [0, '100'],
    [1, '0'],
  ])('writes an unavailability of %s as %s', (unavailability, text) => {
    expect(availabilityPercent(unavailability)).toBe(text);
  });

  it('uses more digits to distinguish designs', () => {
    expect(availabilityPercent(5.02e-4, 3)).toBe('99.9498');
  });

  it('never rounds up to 100 nor down to 0', () => {
    for (let exponent = 0.01; exponent < 9; exponent += 0.003) {
      const u = 10 ** -exponent;
      const text = availabilityPercent(u) ?? '';
      expect(Number(text)).toBeLessThan(100);
      expect(Math.abs(Number(text) / 100 - (1 - u))).toBeLessThanOrEqual(u * 0.051 + 1e-15);
      expect(Number(availabilityPercent(1 - u) ?? '')).toBeGreaterThan(0);
    }
  });

  it('gives up when the digits would be meaningless', () => {
    expect(availabilityPercent(1e-12)).toBeNull();
    expect(renderMessage(availabilityText(1e-12), 'en')).toBe('more than 99.9999999%');
  });
});

describe('downtimeText', () => {
  it.each([
    [95.2, '95 min/year', '95 分钟/年'],
    [2.89, '2.9 min/year', '2.9 分钟/年'],
    [9.96, '10 min/year', '10 分钟/年'],
    [0.5, '30 s/year', '30 秒/年'],
    [0.001, 'less than 0.1 s/year', '不到 0.1 秒/年'],
    [5270, '3.7 days/year', '3.7 天/年'],
    [525_960, '365 days/year', '365 天/年'],
    [0, '0 min/year', '0 分钟/年'],
  ])('prints %s minutes', (minutes, en, zh) => {
    expect(renderMessage(downtimeText(minutes), 'en')).toBe(en);
    expect(renderMessage(downtimeText(minutes), 'zh')).toBe(zh);
  });
});

it('prints both in one text', () => {
  expect(renderMessage(availabilityAndDowntime(5.5e-6), 'en')).toBe('99.99945% ≈ 2.9 min/year');
  expect(renderMessage(availabilityAndDowntime(1.8e-4), 'zh')).toBe('99.982% ≈ 95 分钟/年');
});

it.each([
  [0, '0%'],
  [1e-5, '< 0.1%'],
  [0.0251, '2.5%'],
  [0.34, '34%'],
  [0.994, '99.4%'],
  [0.99995, '> 99.9%'],
  [1, '100%'],
  [-0.02, '−2.0%'],
])('prints a share of %s as %s', (share, text) => {
  expect(percentageText(share)).toBe(text);
});

it('converts probabilities to per cent and back without rounding noise', () => {
  for (const percent of [99.99, 99.94, 99.5, 99.95, 0, 100, 33.333333]) {
    expect(toPercent(fromPercent(percent))).toBe(percent);
    expect(fromPercent(percent)).toBe(Number(`${percent}e-2`));
  }
});
