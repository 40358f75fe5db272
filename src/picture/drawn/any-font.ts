import { svgElement, type SvgElement } from '../../format/svg-element.ts';
import { widthOf, type TextStyle } from '../../design/layout/text-size.ts';
import type { PictureBox } from './table.ts';

/**
 * Widths of DejaVu Sans from the space to the tilde, in hundredths of the size. Linux falls back to
 * it without a font like Arial, and no common font is wider.
 */
const widest = {
  regular:
    '32 41 46 84 64 96 78 28 40 40 50 84 32 37 32 34 64 64 64 64 64 64 64 64 64 64 34 34 84 84 84 54 100 69 69 70 78 64 58 78 76 30 30 66 56 87 75 79 61 79 70 64 62 74 69 99 69 62 69 40 34 40 84 50 50 62 64 55 64 62 36 64 64 28 28 58 28 98 64 62 64 64 42 53 40 64 60 82 60 60 53 64 34 64 84'.split(
      ' ',
    ),
  bold: '35 46 53 84 70 101 88 31 46 46 53 84 38 42 38 37 70 70 70 70 70 70 70 70 70 70 40 40 84 84 84 59 100 78 77 74 84 69 69 83 84 38 38 78 64 100 84 86 74 86 78 73 69 82 78 111 78 73 73 46 37 46 84 50 50 68 72 60 72 68 44 72 72 35 35 67 35 105 72 69 72 72 50 60 48 72 66 93 65 66 59 72 37 72 84'.split(
    ' ',
  ),
};

/** The width of a text in the widest font that a reader may have. */
export function widthInWidestFont(text: string, style: TextStyle): number {
  const widths = widest[style.bold === true ? 'bold' : 'regular'];
  let sum = 0;
  for (const character of text) {
    const code = character.codePointAt(0) ?? 0;
    const known = Number(widths[code - 32] ?? 0) * (style.size / 100);
    // Estimate other characters as 15% wider, except Chinese ones and emoji, which are equally wide
    // in all fonts.
    sum += known || widthOf(character, style) * (code < 0x2e_80 ? 1.15 : 1);
  }
  return sum;
}

/** A line of text on a sheet. */
export interface PlacedText extends TextStyle {
  readonly words: string;
  readonly x: number;
  readonly y: number;
  readonly anchor?: 'middle' | 'end' | undefined;
}

/** The minimum gap between a text and the next edge. */
const edgeGap = 3;

/** The bounding box of a text in the font that the layout assumes. */
export function textBoundingBox(text: PlacedText): PictureBox {
  const width = widthOf(text.words, text);
  const before = { start: 0, middle: width / 2, end: width }[text.anchor ?? 'start'];
  return { x: text.x - before, y: text.y - 0.7 * text.size, width, height: 0.7 * text.size };
}

/**
 * Keeps a text from overflowing the next edge if the viewer substitutes a wider font. It scales the
 * text down horizontally, and `textLength` stretches it back. Browsers show the intended width, and
 * programs that ignore `textLength`, such as librsvg, show a narrower text that fits.
 * @param edges shapes, lines and other texts
 */
export function fitTextForAnyFont(
  element: SvgElement,
  text: PlacedText,
  edges: readonly PictureBox[],
): SvgElement {
  const own = textBoundingBox(text);
  let [before, after] = [Infinity, Infinity];
  for (const { x, y, width, height } of edges) {
    if (y >= text.y || y + height <= own.y) continue;
    for (const edge of [x, x + width]) {
      if (edge > own.x + own.width + 0.01) after = Math.min(after, edge - own.x - own.width);
      if (edge < own.x - 0.01) before = Math.min(before, own.x - edge);
    }
  }
  const spare = {
    start: after - edgeGap,
    middle: 2 * (Math.min(before, after) - edgeGap),
    // Take only half of the gap, because the text to the left may grow into it too.
    end: before / 2 - edgeGap,
  }[text.anchor ?? 'start'];
  const room = own.width + Math.max(0, spare);
  const scale = Math.floor((100 * room) / widthInWidestFont(text.words, text)) / 100;
  if (!(scale < 1)) return element;
  const shift = Math.round(text.x * (1 - scale) * 10) / 10;
  const fitted = {
    transform: `matrix(${scale} 0 0 1 ${shift} 0)`,
    textLength: own.width / scale,
    lengthAdjust: 'spacingAndGlyphs',
  };
  return svgElement(element.name, { ...element.attributes, ...fitted }, ...element.children);
}
