import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { arbitraryTopology } from '../../testing/generators/arbitrary-topology.ts';
import { pictureDesigns } from '../../testing/designs/picture-designs.ts';
import { lineCrossesArea, pictureBoundingBoxes } from '../../testing/outputs/picture-shapes.ts';
import { topology } from '../../testing/topology-builder.ts';
import { svgMarkup, type SvgElement } from '../../format/svg-element.ts';
import { indexTopology } from '../../design/graph/topology-index.ts';
import { drawThumbnail } from './draw-thumbnail.ts';

const shapesWith = (picture: SvgElement, attribute: string): readonly SvgElement[] => {
  const own = attribute in picture.attributes ? [picture] : [];
  const inside = picture.children.flatMap((child) =>
    typeof child === 'string' ? [] : shapesWith(child, attribute),
  );
  return [...own, ...inside];
};

it.each(Object.entries(pictureDesigns))('draws %s without text', (_, { design }) => {
  const { texts, cards, lines } = pictureBoundingBoxes(
    drawThumbnail(indexTopology(design), { theme: 'dark' }),
  );
  expect(texts).toEqual([]);
  expect(cards.length).toBeGreaterThan(0);
  expect(lines.filter((line) => cards.some((card) => lineCrossesArea(line, card)))).toEqual([]);
});

it('draws many equal hosts as few cards', () => {
  const design = topology().zones(3).stacked(3).workers(900).kubeVip('10.0.0.100').build();
  const { cards } = pictureBoundingBoxes(drawThumbnail(indexTopology(design), { theme: 'light' }));
  expect(cards.length).toBeLessThan(25);
});

it('emphasises elements, and makes all others pale', () => {
  const index = indexTopology(topology().zones(3).stacked(3).workers(3).build());
  const draw = (...ids: string[]): SvgElement =>
    drawThumbnail(index, { theme: 'light', marked: new Set(ids) });
  const strong = (picture: SvgElement): number =>
    shapesWith(picture, 'stroke-width').filter(({ name }) => name === 'rect').length;
  expect(strong(draw('e1', 'e2'))).toBe(2);
  expect(strong(draw('zone-a'))).toBe(1);
  expect(strong(draw('w3'))).toBe(1);
  expect(shapesWith(draw('w3'), 'opacity').length).toBeGreaterThan(10);
});

it('draws any design', async () => {
  await fc.assert(
    fc.property(arbitraryTopology(), (design) => {
      const markup = svgMarkup(drawThumbnail(indexTopology(design), { theme: 'light' }));
      expect(markup).not.toMatch(/NaN|Infinity|undefined/);
    }),
  );
});
