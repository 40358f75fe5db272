import { expect, it } from 'vitest';
import { strokesOf } from './vite-icons.ts';

it('draws each shape of an icon as a path that can follow another one', () => {
  expect(strokesOf('path', { d: 'M3 4h5' })).toBe('M3 4h5');
  expect(strokesOf('path', { d: 'm17 16 3.758 2.098' })).toBe('M17 16l3.758 2.098');
  expect(strokesOf('path', { d: 'm19 12.5v-3' })).toBe('M19 12.5v-3');
  expect(strokesOf('circle', { cx: '12', cy: '12', r: '2' })).toBe(
    'M10 12a2 2 0 1 0 4 0a2 2 0 1 0 -4 0z',
  );
  expect(strokesOf('line', { x1: '1', y1: '2', x2: '3', y2: '4' })).toBe('M1 2L3 4');
  expect(strokesOf('polygon', { points: '1 2 3 4 5 6' })).toBe('M1 2 3 4 5 6z');
  expect(strokesOf('rect', { x: '3', y: '3', width: '18', height: '8', rx: '2' })).toBe(
    'M5 3h14a2 2 0 0 1 2 2v4a2 2 0 0 1 -2 2h-14a2 2 0 0 1 -2 -2v-4a2 2 0 0 1 2 -2z',
  );
  expect(() => strokesOf('text', {})).toThrow('<text>');
});
