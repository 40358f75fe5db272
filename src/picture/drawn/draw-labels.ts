import { edge, margin } from './sizes.ts';
import type { PictureSheet } from './sheet.ts';
import { widthOf, wrapToWidth } from '../../design/layout/text-size.ts';
import { hexOfVerdictColour } from './colours.ts';
import type { LayerWords } from './layers.ts';
import type { RowColour } from './table.ts';

const lineHeight = 14;

/** The name of a layer, and below it how many the API needs, as lines for the margin. */
export interface LayerCaption {
  readonly name: readonly string[];
  readonly needs: readonly string[];
  readonly detail: readonly string[];
  readonly lacks: RowColour;
}

export function wrapLayerLabel(
  { name, needs, detail, lacks }: LayerWords,
  room = margin - 12,
): LayerCaption {
  // If `needs 2 of 3 · 1 up` is too long for one line, break it at the dot.
  const parts = widthOf(needs, { size: 11 }) > room ? needs.split(' · ') : [needs];
  return {
    name: wrapToWidth(name, room, { size: 12, bold: true }),
    needs: parts.flatMap((part) => wrapToWidth(part, room, { size: 11 })),
    detail: wrapToWidth(detail, room, { size: 11 }),
    lacks,
  };
}

/** The height that a label takes. */
export function captionHeight({ name, needs, detail }: LayerCaption): number {
  return lineHeight * (name.length + needs.length + detail.length);
}

/**
 * Draws a layer's label in the left margin.
 * @param y baseline of the first line
 */
export function drawMarginLabel(
  sheet: PictureSheet,
  y: number,
  { name, needs, detail, lacks }: LayerCaption,
): void {
  const { text, muted } = sheet.colours;
  name.forEach((line, at) =>
    sheet.drawText('labels', line, edge, y + lineHeight * at, text, { bold: true }),
  );
  [...needs, ...detail].forEach((line, at) =>
    sheet.drawText(
      'labels',
      line,
      edge,
      y + lineHeight * (name.length + at),
      at < needs.length ? hexOfVerdictColour(sheet.colours, lacks, muted) : text,
      {
        size: 11,
      },
    ),
  );
}
