import { withDeviceCards } from '../../design/graph/device-cards.ts';
import { svgElement, roundToTenth, type SvgElement } from '../../format/svg-element.ts';
import type { TopologyIndex } from '../../design/graph/topology-index.ts';
import { pictureColours } from './colours.ts';
import { designTable } from './design-table.ts';
import { drawTable, widthOfTable } from './draw-table.ts';
import { fitTable } from './fit-table.ts';
import { PictureSheet } from './sheet.ts';
import { edge, left, smallSizes } from './sizes.ts';

export interface ThumbnailOptions {
  readonly theme: 'light' | 'dark';
  /** Ids of elements to emphasise. All others are pale. */
  readonly marked?: ReadonlySet<string> | undefined;
}

/**
 * The minimum size of the `viewBox`, so that small designs are not enlarged and thumbnails share a
 * scale.
 */
const usual = { width: 338, height: 196 };
/** The padding around the drawing. */
const space = 6;

/** Draws a design as a small picture without text. The page gives it its size. */
export function drawThumbnail(
  index: TopologyIndex,
  { theme, marked }: ThumbnailOptions,
): SvgElement {
  const regionFrame = index.topology.failureDomains.some(
    ({ id, kind }) => kind === 'region' && marked?.has(id) === true,
  );
  const table = designTable(withDeviceCards(index), { language: 'en', small: true, regionFrame });
  const fitted = fitTable(table, left + usual.width - 2 * space + edge, smallSizes, 'en');
  const sheet = new PictureSheet(pictureColours[theme], 'en', {
    small: true,
    marked: marked && { ids: marked },
  });
  const lines = drawTable(sheet, fitted);
  const from = Math.min(left, lines.left);
  const own = { width: left + widthOfTable(fitted, sheet) - from, height: sheet.y - edge };
  const width = Math.max(usual.width, own.width + 2 * space);
  const height = Math.max(usual.height, own.height + 2 * space);
  const box = [from - (width - own.width) / 2, edge - (height - own.height) / 2, width, height];
  return svgElement('svg', { viewBox: box.map(roundToTenth).join(' ') }, ...sheet.toSvgGroups());
}
