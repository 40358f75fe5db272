import { linkCornerPoints, type LinkLane } from '../../design/layout/lanes.ts';
import { layoutTable, type TableLayout } from '../../design/layout/layout-table.ts';
import type { Rect } from '../../design/layout/rect.ts';
import type { TableLink } from '../../design/layout/table.ts';
import { groupBy } from '../../design/model/utils/group-by.ts';
import { comma, inLanguage, message, renderMessage } from '../../design/model/message.ts';
import { drawClients, drawEndpoints, measureEndpoints } from './draw-endpoints.ts';
import { drawLocationFrames, measureLocationFrames } from './draw-places.ts';
import { drawRow, measureRow } from './draw-row.ts';
import type { FittedTable } from './fit-table.ts';
import { LinkLines, type RoutedLink } from './link-lines.ts';
import { peerLinesOf } from './peer-lines.ts';
import type { PictureSheet } from './sheet.ts';
import { tableLayoutInput, tableSizes, type TableHeights } from './sized-table.ts';
import { left } from './sizes.ts';
import { emptyBox, type Card, type CardLink, type DesignTable, type PictureBox } from './table.ts';
import { pictureTexts } from '../words.ts';

/**
 * If load balancers have more distinct sets of backends than this, lines would be unreadable, so
 * each card lists its backends as text.
 */
const mostTargetSets = 4;

/** The width of a table before it is drawn, which the title and notes above it need. */
export function widthOfTable({ table, widths }: FittedTable, { sizes }: PictureSheet): number {
  return layoutTable(tableLayoutInput(table, widths, sizes), tableSizes(widths, sizes)).bounds
    .width;
}

/**
 * Draws a table at `sheet.y`, and advances `sheet.y` past it. The layout runs twice, because the
 * heights of the texts depend on the widths of their boxes.
 */
export function drawTable(sheet: PictureSheet, { table, widths }: FittedTable): LinkLines {
  const { links, named } = chooseLinksToDraw(sheet, table);
  const regions = new Map(table.regions.map(({ id }) => [id, emptyBox()]));
  const layOut = (heights?: TableHeights): Placed => {
    const sized = {
      ...tableLayoutInput(table, widths, sheet.sizes, heights),
      links: [...links.keys()],
    };
    const layout = layoutTable(sized, tableSizes(widths, sheet.sizes));
    const shift = { x: left - layout.bounds.x, y: sheet.y };
    for (const [id, box] of [...boxesOf(table), ...regions]) {
      const rect = layout.rects.get(id);
      if (rect) Object.assign(box, rect, { x: rect.x + shift.x, y: rect.y + shift.y });
    }
    return { ...layout, shift };
  };

  const first = layOut();
  const bars = measureEndpoints(sheet, table.endpoints);
  const rows = new Map(table.rows.map((row) => [row, measureRow(sheet, row, named)]));
  const places = measureLocationFrames(sheet, table, regions, lineEntryXs(table, links, first));
  const cardHeights = new Map([...rows.values()].flatMap((row) => [...row.cardHeights]));
  const placed = layOut({
    bar: bars.height,
    card: (card) => cardHeights.get(card) ?? 0,
    row: (row) => rows.get(row)?.labelHeight ?? 0,
    frames: places.room,
  });

  drawEndpoints(sheet, table.endpoints, bars);
  if (!sheet.small) drawClients(sheet, table.endpoints);
  for (const [row, measured] of rows) drawRow(sheet, row, measured, peerLinesOf(row, table.isCut));
  if (table.framed) drawLocationFrames(sheet, table, regions, places);
  const lines = new LinkLines(routeLinks(links, placed));
  lines.draw(sheet);
  sheet.y += placed.bounds.height;
  return lines;
}

type Placed = TableLayout & { readonly shift: Pick<Rect, 'x' | 'y'> };
type Links = ReadonlyMap<TableLink, CardLink>;

function boxesOf({ endpoints, rows, columns }: DesignTable): [string, PictureBox][] {
  const frames = columns.flatMap((column) => [column, ...column.inner]);
  const cards = rows.flatMap((row) => row.cards);
  return [...endpoints, ...frames, ...cards].map(({ id, box }) => [id, box]);
}

function routeLinks(links: Links, { lanes, rects, shift }: Placed): RoutedLink[] {
  return [...links].flatMap(([key, link]) => {
    const [lane, from, to] = [lanes.get(key), rects.get(key.from), rects.get(key.to)];
    const corners = lane && from && to && linkCornerPoints(from, to, lane);
    if (lane === undefined || corners === undefined) return [];
    return [
      { link, lane, corners: corners.map(({ x, y }) => ({ x: x + shift.x, y: y + shift.y })) },
    ];
  });
}

/** The x of each line that enters the columns from above, into their first row of cards. */
function lineEntryXs({ rows }: DesignTable, links: Links, { lanes }: Placed): number[] {
  const first = rows.find(({ above }) => !above)?.key;
  const offsetOf = (lane: LinkLane): number => (lane.passes ?? lane).offset;
  return [...links].flatMap(([key, { to }]) => {
    const lane = lanes.get(key);
    return lane && to.row === first ? [to.box.x + to.box.width / 2 + offsetOf(lane)] : [];
  });
}

/**
 * Chooses the links to draw as lines. If a row's lines would be too tangled, `named` has a
 * “forwards to” text for each source card instead.
 */
function chooseLinksToDraw(
  { language, small }: PictureSheet,
  { links, rows }: DesignTable,
): { links: Links; named: ReadonlyMap<Card, string> } {
  const named = new Map<Card, string>();
  const levels = new Map(rows.map(({ key }, at) => [key, at]));
  const levelOf = (end: CardLink['from']): number =>
    'row' in end ? (levels.get(end.row) ?? 0) : -1;
  const downwards = links.filter(({ from, to }) => levelOf(to) > levelOf(from));
  const drawn = [...groupBy(downwards, ({ to }) => levelOf(to))].flatMap(([level, own]) => {
    if (level === 0 || countTargetSets(own) <= mostTargetSets) return own;
    for (const [source, targets] of groupBy(own, ({ from }) => from)) {
      const masters = targets.map(({ to }) => to.name).join(inLanguage(comma, language));
      const words = renderMessage(message(pictureTexts.forwardsTo, { masters }), language);
      if ('parts' in source && !small) named.set(source, words);
    }
    return [];
  });
  const keyOf = ({ from, to, colour, peers, standby }: CardLink): TableLink => ({
    from: from.id,
    to: to.id,
    kind: `${colour} ${peers}`,
    standby,
  });
  return { links: new Map(drawn.map((link) => [keyOf(link), link])), named };
}

/**
 * The number of distinct target sets among the sources of `links`. It is 1 if all load balancers
 * forward to the same masters.
 */
export function countTargetSets(links: readonly CardLink[]): number {
  const bySource = groupBy(links, ({ from, colour, peers }) => `${from.id} ${colour} ${peers}`);
  const sets = Array.from(bySource.values(), (own) =>
    own
      .map(({ to, standby, colour, peers }) => [to.id, standby, colour, peers].join())
      .toSorted()
      .join('|'),
  );
  return new Set(sets).size;
}
