import { widthOf, wrapToWidth, type TextStyle } from '../../design/layout/text-size.ts';
import { wrapBalanced } from './wrap-balanced.ts';
import { pictureName } from './names.ts';
import type { PictureSheet } from './sheet.ts';
import type { TableHeights } from './sized-table.ts';
import { edge, innerPadding, margin } from './sizes.ts';
import {
  bottomOf,
  type DesignTable,
  type InnerColumn,
  type PictureBox,
  type PictureColumn,
} from './table.ts';

/** Top padding of a rack or hypervisor frame, which leaves room for arrowheads. */
const innerHead = 12;
const nameStyle = { size: 12, bold: true };

const smallStyle = { size: 11 };

type TitleLine = readonly [text: string, style: TextStyle];
type RegionBoxes = ReadonlyMap<string, PictureBox>;

export interface MeasuredPlaces {
  readonly room: TableHeights['frames'];
  readonly hasNamesAtTop: boolean;
}

/**
 * Returns the space that frames need above and below their cards for location names. If a line
 * would cross a name, all names move to the bottom, so that lines stay centred on their cards.
 * @param lineEntries the x of each line that enters a column from above
 */
export function measureLocationFrames(
  sheet: PictureSheet,
  table: DesignTable,
  regions: RegionBoxes,
  lineEntries: readonly number[],
): MeasuredPlaces {
  const { columns } = table;
  const hasNamesAtTop = columns.every((column) => {
    const start = column.box.x + indentOf(column);
    const end =
      start + Math.max(0, ...columnTitleLines(column).map((line) => widthOf(...line))) + 4;
    return column.name === '' || lineEntries.every((x) => x < column.box.x || x > end);
  });
  const maxLineCount = (texts: readonly (readonly TitleLine[])[]): number =>
    Math.max(0, ...texts.map(({ length }) => length));
  const moreLines = 14 * Math.max(0, maxLineCount(columns.map(columnTitleLines)) - 1);
  const { placeHead, placeFoot } = sheet.sizes;
  const inner = columns.flatMap((column) => column.inner);
  const regionLines = maxLineCount([...regionTitleLines(sheet, table, regions).values()]);
  return {
    hasNamesAtTop,
    room: {
      region: { head: 6, foot: sheet.small ? 6 : 12 + 14 * regionLines },
      place: hasNamesAtTop
        ? { head: placeHead + moreLines, foot: placeFoot }
        : { head: placeHead - 4, foot: placeFoot + 16 + moreLines },
      inner: { head: innerHead, foot: 10 + 13 * maxLineCount(inner.map(innerFrameTitleLines)) },
    },
  };
}

/**
 * The left indent of a column's name. It is smaller in a narrow column, like the padding of its
 * cards.
 */
function indentOf({ box }: PictureColumn): number {
  return box.width < 120 ? 7 : 10;
}

/** The name of a location, and its subnets below it. */
function titleLines(
  { name, subnets }: Pick<InnerColumn, 'name' | 'subnets'>,
  room: number,
  style: TextStyle,
): readonly TitleLine[] {
  return [
    ...wrapBalanced(name, room, style).map((text): TitleLine => [text, style]),
    ...subnets
      .flatMap((each) => wrapToWidth(each, room + 1, smallStyle))
      .map((text): TitleLine => [text, smallStyle]),
  ];
}

function columnTitleLines(column: PictureColumn): readonly TitleLine[] {
  return titleLines(column, column.box.width - 2 * indentOf(column), nameStyle);
}

function innerFrameTitleLines(inner: InnerColumn): readonly TitleLine[] {
  return titleLines(inner, inner.box.width - 2 * innerPadding + 1, smallStyle);
}

function regionTitleLines(
  { small }: PictureSheet,
  { regions, regionSubnets }: DesignTable,
  boxes: RegionBoxes,
) {
  return new Map(
    regions.map((region) => {
      const room = (boxes.get(region.id)?.width ?? 0) - 12;
      const title = { name: pictureName(region), subnets: regionSubnets.get(region.id) ?? [] };
      return [region.id, small ? [] : titleLines(title, room, nameStyle)];
    }),
  );
}

/** Draws the frames and names of regions, columns, and the racks or hypervisors in them. */
export function drawLocationFrames(
  sheet: PictureSheet,
  table: DesignTable,
  regions: RegionBoxes,
  { room, hasNamesAtTop }: MeasuredPlaces,
): void {
  const { bad, frame, muted, region: ground, text, zone } = sheet.colours;
  const { columns, region } = table;
  if (widthOf(region, { size: 11 }) < margin - 12) {
    sheet.drawText('labels', region, edge, (columns[0]?.box.y ?? 0) + 17, muted, { size: 11 });
  }
  const drawName = (
    line: string,
    x: number,
    y: number,
    fill: string,
    style: TextStyle & { anchor?: 'middle' },
  ): void => {
    sheet.drawText('labels', line, x, y, fill, style);
    const width = widthOf(line, style);
    const left = style.anchor === 'middle' ? x - width / 2 : x;
    sheet.locationNames.push({ x: left, y: y - style.size, width, height: style.size });
  };
  const names = regionTitleLines(sheet, table, regions);
  for (const [id, box] of regions) {
    sheet.drawElementBox('places', [id], box, 10, ground, frame);
    const [x, y] = [box.x + box.width / 2, box.y + box.height - room.region.foot + 18];
    for (const [at, [line, style]] of (names.get(id) ?? []).entries()) {
      drawName(line, x, y + 14 * at, text, { ...style, anchor: 'middle' });
    }
  }
  for (const column of columns) {
    const { elements, box, down, cut, place } = column;
    const isBad = down || cut;
    sheet.drawElementBox('places', elements, box, 8, zone, isBad ? bad : frame, {
      'stroke-width': isBad ? 2 : undefined,
      'stroke-dasharray': place === undefined || cut ? '5 4' : undefined,
    });
    const y = (hasNamesAtTop ? box.y : bottomOf(column) - room.place.foot) + 19;
    for (const [at, [line, style]] of columnTitleLines(column).entries()) {
      const fill = isBad ? bad : muted;
      drawName(line, box.x + indentOf(column), y + 14 * at, fill, style);
    }
  }
  for (const inner of columns.flatMap((column) => column.inner)) {
    const { id, box, down } = inner;
    sheet.drawElementBox('places', [id], box, 6, zone, down ? bad : frame, {
      'stroke-width': down ? 2 : undefined,
    });
    const y = bottomOf(inner) - room.inner.foot + 16;
    for (const [at, [line, style]] of innerFrameTitleLines(inner).entries()) {
      drawName(line, box.x + innerPadding, y + 13 * at, down ? bad : muted, style);
    }
  }
}
