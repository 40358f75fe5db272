import { expect, it } from 'vitest';
import { stopAfterRelease } from './sheet-stops.ts';

it('comes to rest at the nearest stop', () => {
  expect([0.2, 0.5, 0.7, 0.9].map((share) => stopAfterRelease(share, 0))).toEqual([
    'peek',
    'half',
    'half',
    'full',
  ]);
});

it('continues in the direction of a flick', () => {
  expect(stopAfterRelease(0.5, 0.003)).toBe('full');
  expect(stopAfterRelease(0.55, -0.001)).toBe('peek');
});

it('closes after a flick, or if it is dragged far enough', () => {
  expect(stopAfterRelease(0.5, -0.003)).toBeNull();
  expect(stopAfterRelease(0.1, 0)).toBeNull();
});
