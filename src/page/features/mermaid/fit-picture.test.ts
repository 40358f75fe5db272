import { expect, it } from 'vitest';
import { fitPicture } from './fit-picture.ts';

const room = { width: 750, height: 400 };
const corner = { width: 136, height: 60 };

it('centres a narrow picture at full height', () => {
  expect(fitPicture({ width: 400, height: 480 }, room, corner)).toMatchObject({
    scale: 0.8,
    left: 0,
    top: 0,
  });
});

it('keeps a picture clear of the controls', () => {
  expect(fitPicture({ width: 700, height: 480 }, room, corner)).toMatchObject({
    left: 136,
    top: 0,
  });
  expect(fitPicture({ width: 900, height: 200 }, room, corner)).toMatchObject({ left: 0, top: 60 });
});

it('keeps the text of a large picture readable', () => {
  const { scale, whole } = fitPicture({ width: 900, height: 3_840 }, room, corner);
  expect([Math.round(16 * scale), whole]).toEqual([10, 0.1]);
});
