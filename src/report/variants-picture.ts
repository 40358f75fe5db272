import { wrapToWidth, type TextStyle } from '../design/layout/text-size.ts';
import { svgElement, type SvgElement } from '../format/svg-element.ts';
import { hexOfVerdictColour, pictureColours } from '../picture/drawn/colours.ts';
import { rootSvg } from '../picture/drawn/draw-picture.ts';
import { PictureSheet } from '../picture/drawn/sheet.ts';
import { edge } from '../picture/drawn/sizes.ts';
import type { VariantOptions, Variants } from './variants.ts';

const labelWidth = 190;
const plain = { size: 15 };

/** Draws two variants above their table, as one picture for a slide. */
export function drawVariants(
  { sides, heading, rows, caveat }: Variants,
  { theme, language }: VariantOptions,
): SvgElement {
  const sheet = new PictureSheet(pictureColours[theme], language);
  const { text, muted, frame } = sheet.colours;
  const largest = (size: 'width' | 'height'): number =>
    Math.max(...sides.map(({ picture }) => Number(picture.attributes[size])));
  const column = largest('width');
  const width = labelWidth + sides.length * column;
  sheet.addTextBoundary({ x: 0, y: 0, width, height: Infinity });
  /** Writes `words` at `sheet.y` into the column `at`, or -1 for the labels. Returns their height. */
  const writeCell = (at: number, words: string, fill: string, style: TextStyle = plain): number => {
    const [x, room] =
      at < 0 ? [0, labelWidth - edge] : [labelWidth + at * column, column - 2 * edge];
    const lines = wrapToWidth(words, room, style);
    const step = style.size + 6;
    for (const [row, line] of lines.entries())
      sheet.drawText('titles', line, x + edge, sheet.y + style.size + row * step, fill, style);
    return lines.length * step;
  };
  const drawRule = (): void => {
    sheet.drawPath('places', `M${edge} ${sheet.y + 6}H${width - edge}`, frame, 1);
    sheet.y += 12;
  };
  sheet.y += Math.max(
    ...sides.map(({ title }, at) => writeCell(at, title, text, { size: 20, bold: true })),
  );
  sheet.y += Math.max(...sides.map(({ subtitle }, at) => writeCell(at, subtitle, muted)));
  for (const [at, { picture }] of sides.entries()) {
    // Takes back the half pixel of `rootSvg`, which each picture has already.
    const transform = `translate(${labelWidth + at * column - 0.5} ${sheet.y - 0.5})`;
    sheet.layers.cards.push(svgElement('g', { transform }, ...picture.children));
  }
  sheet.y += largest('height');
  sheet.y += writeCell(-1, heading, text, { ...plain, bold: true });
  for (const { name, cells } of rows) {
    drawRule();
    sheet.y += Math.max(
      writeCell(-1, name, muted),
      ...cells.map((cell, at) =>
        writeCell(at, cell.text, hexOfVerdictColour(sheet.colours, cell.colour)),
      ),
    );
  }
  drawRule();
  sheet.y += writeCell(0, caveat, muted, { size: 12 });
  return rootSvg(sheet, false, width, sides.map(({ title }) => title).join(' · '), []);
}
