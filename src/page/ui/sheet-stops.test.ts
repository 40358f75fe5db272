import { expect, it } from 'vitest';
import { snapPointAfterRelease } from './sheet-stops.ts';

it('comes to rest at the nearest stop', () => {
  expect([0.2, 0.5, 0.7, 0.9].map((share) => snapPointAfterRelease(share, 0))).toEqual([
    'peek',
    'half',
    'half',
    'full',
  ]);
});

it('continues in the direction of a flick', () => {
  expect(snapPointAfterRelease(0.5, 0.003)).toBe('full');
  expect(snapPointAfterRelease(0.55, -0.001)).toBe('peek');
});

it('closes after a flick, or if it is dragged far enough', () => {
  expect(snapPointAfterRelease(0.5, -0.003)).toBeNull();
  expect(snapPointAfterRelease(0.1, 0)).toBeNull();
});
