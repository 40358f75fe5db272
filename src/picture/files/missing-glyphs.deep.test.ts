import { expect, it } from 'vitest';
import { charactersToCheck, isMissingGlyph } from './missing-glyphs.ts';

it('checks each visible character once, and no joiners or spaces', () => {
  const svg = '<title>图</title><text x="1">a 机机\u00a0👩\u200d💻 ✅\ufe0f</text>';
  expect(charactersToCheck(svg)).toEqual(['机', '👩', '💻', '✅']);
});

it('misses a glyph that is blank, like a colour emoji in resvg, or the box for any character', () => {
  const box = [255, 0, 255];
  const drawn = [[0, 0, 0], box, [0, 255, 0]];
  expect(drawn.map((pixels) => isMissingGlyph(pixels, box))).toEqual([true, true, false]);
});
