import { pictureName } from './names.ts';
import { evenLines } from './even-lines.ts';
import { edge, innerPadding, margin, regionPadding } from './place-columns.ts';
import type { PictureSheet } from './sheet.ts';
import type { PictureColumn, DesignTable } from './table.ts';
import { widthOf, wrapToWidth } from '../../design/layout/text-size.ts';

/** Room for the heads of the arrows into the first cards. */
const innerHead = 12;
const nameStyle = { size: 12, bold: true };

/** Where the places begin, and whether their names are there. */
export interface PlacesTop {
  readonly top: number;
  readonly named: boolean;
  /** Where the hypervisors and racks in the places begin. */
  readonly innerTop: number;
}

/**
 * Begins the places at the height of the sheet, and moves it to their first cards. If a line would
 * cross a name, all names go to the bottom, so that the lines stay in the middle of their cards.
 * @param lineEntries where lines come down
 */
export function beginPlaces(
  sheet: PictureSheet,
  { columns, region }: DesignTable,
  lineEntries: readonly number[],
): PlacesTop {
  const top = sheet.y;
  const named = columns.every((column) => {
    const start = column.box.x + indentOf(column);
    const widths = linesOf(column).map((line) => widthOf(line, nameStyle));
    return widths.every((width) =>
      lineEntries.every((x) => x < column.box.x || x > start + width + 4),
    );
  });
  if (widthOf(region, { size: 11 }) < margin - 12) {
    sheet.text('labels', region, edge, top + 17, sheet.colours.muted, { size: 11 });
  }
  sheet.y += sheet.sizes.placeHead + (named ? drawNames(sheet, columns, top + 19) : -4);
  const innerTop = sheet.y;
  if (columns.some(({ inner }) => inner.length > 0)) sheet.y += innerHead;
  return { top, named, innerTop };
}

/** As the cards, which have less room around them in narrow places. */
function indentOf({ box }: PictureColumn): number {
  return box.width < 120 ? 7 : 10;
}

function linesOf(column: PictureColumn): readonly string[] {
  return evenLines(column.name, column.box.width - 2 * indentOf(column), nameStyle);
}

/** Returns the height of the lines after the first one. */
function drawNames(sheet: PictureSheet, columns: readonly PictureColumn[], y: number): number {
  const { bad, muted } = sheet.colours;
  const heights = columns.map((column) => {
    const lines = linesOf(column);
    const fill = column.down || column.cut ? bad : muted;
    lines.forEach((line, at) =>
      sheet.text('labels', line, column.box.x + indentOf(column), y + 14 * at, fill, nameStyle),
    );
    return 14 * (lines.length - 1);
  });
  return Math.max(0, ...heights);
}

/** Draws the frames of places and regions from their top down to the height of the sheet. */
export function drawPlaces(
  sheet: PictureSheet,
  { columns, regions }: DesignTable,
  { top, named, innerTop }: PlacesTop,
): void {
  const { bad, frame, muted, region: ground, zone } = sheet.colours;
  const inner = columns.flatMap((column) => column.inner);
  // Below the last row, no arrow crosses a name.
  const innerLines = inner.map(({ name, box }) =>
    evenLines(name, box.width - 2 * innerPadding + 1, { size: 11 }),
  );
  inner.forEach(({ box, down }, at) =>
    innerLines[at]?.forEach((line, row) =>
      sheet.text(
        'labels',
        line,
        box.x + innerPadding,
        sheet.y + 16 + 13 * row,
        down ? bad : muted,
        { size: 11 },
      ),
    ),
  );
  if (inner.length > 0) sheet.y += 10 + 13 * Math.max(...innerLines.map(({ length }) => length));
  const innerHeight = sheet.y - innerTop;
  if (!named) sheet.y += 16 + drawNames(sheet, columns, sheet.y + 19);
  sheet.y += sheet.sizes.placeFoot;
  const height = sheet.y - top;
  // Lines enter a region from above, so its name is at the bottom.
  const names = regions.map((region) => {
    const own = columns.filter((column) => column.region === region);
    const x = Math.min(...own.map(({ box }) => box.x)) - regionPadding;
    const right = Math.max(...own.map(({ box }) => box.x + box.width)) + regionPadding;
    return {
      id: region.id,
      x,
      width: right - x,
      lines: sheet.small ? [] : wrapToWidth(pictureName(region), right - x - 12, nameStyle),
    };
  });
  const below =
    names.length === 0
      ? 0
      : sheet.small
        ? 6
        : 12 + 14 * Math.max(...names.map(({ lines }) => lines.length));
  for (const { id, x, width, lines } of names) {
    const around = { x, y: top - 6, width, height: height + 6 + below };
    sheet.shape('places', [id], around, 10, ground, frame);
    lines.forEach((line, at) =>
      sheet.text('labels', line, x + width / 2, sheet.y + 18 + 14 * at, sheet.colours.text, {
        bold: true,
        anchor: 'middle',
      }),
    );
  }
  for (const { elements, box, down, cut, place } of columns) {
    const { x, width } = box;
    sheet.shape(
      'places',
      elements,
      { x, y: top, width, height },
      8,
      zone,
      down || cut ? bad : frame,
      {
        'stroke-width': down || cut ? 2 : undefined,
        'stroke-dasharray': place === undefined || cut ? '5 4' : undefined,
      },
    );
  }
  for (const { id, box, down } of inner) {
    Object.assign(box, { y: innerTop, height: innerHeight });
    sheet.shape('places', [id], box, 6, zone, down ? bad : frame, {
      'stroke-width': down ? 2 : undefined,
    });
  }
  sheet.y += below;
}
