import { expect, it } from 'vitest';
import { nameZoom, zoomStepOf, textSizes } from './text-steps.ts';

it('shows text with at least 11 pixels, and names on small cards with about 8', () => {
  const zooms = Array.from({ length: 240 }, (_, at) => 0.05 + at / 100);
  const small = zooms.flatMap((zoom) => {
    const { sizes, without } = textSizes(zoomStepOf(zoom));
    return Object.entries(sizes).flatMap(([name, size]) => {
      const least = ['--name', '--label'].includes(name) && zoom < nameZoom ? 7.8 : 10.9;
      const isReadable = Number.parseFloat(size) * zoom > least;
      return without.textless || isReadable ? [] : [`${name} at ${zoom}`];
    });
  });
  expect(small).toEqual([]);
});

it('leaves out icons first, then addresses, then names', () => {
  const left = (zoom: number) =>
    Object.entries(textSizes(zoomStepOf(zoom)).without).flatMap(([what, is]) => (is ? [what] : []));
  expect(left(1)).toEqual([]);
  expect(left(0.7)).toEqual(['iconless']);
  expect(left(0.55)).toEqual(['iconless', 'far']);
  expect(left(0.32)).toEqual(['iconless', 'far']);
  expect(left(0.3)).toEqual(['iconless', 'far', 'textless']);
});
