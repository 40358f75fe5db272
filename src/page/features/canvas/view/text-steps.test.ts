import { expect, it } from 'vitest';
import { zoomStepOf, textSizes } from './text-steps.ts';

it('never shows text that is smaller than 11 pixels', () => {
  const zooms = Array.from({ length: 240 }, (_, at) => 0.05 + at / 100);
  const small = zooms.flatMap((zoom) => {
    const { sizes, without } = textSizes(zoomStepOf(zoom));
    return Object.entries(sizes).flatMap(([name, size]) => {
      const isHidden = name === '--title' ? without.textless : without.nameless;
      return isHidden || Number.parseFloat(size) * zoom > 10.9 ? [] : [`${name} at ${zoom}`];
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
  expect(left(0.4)).toEqual(['iconless', 'far', 'nameless']);
});
