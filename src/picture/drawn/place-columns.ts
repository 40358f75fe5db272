import type { LayerKey } from '../../design/layout/layers.ts';
import type { Language } from '../../design/model/message.ts';
import { mergeEqualColumns } from './merge-columns.ts';
import { mergeEqualHosts } from './merge-hosts.ts';
import {
  middleOf,
  type Bar,
  type Boxed,
  type Card,
  type PictureColumn,
  type DesignTable,
  type Row,
} from './table.ts';
import { pictureName } from './names.ts';
import { usualSizes, type PictureSizes } from './sizes.ts';
import { placeFrames, type PlacedColumns, type Span } from '../../design/layout/place-columns.ts';
import { groupBy } from '../../design/model/group-by.ts';
import { widestPiece, widthOf } from '../../design/layout/text-size.ts';

/** Sizes of the whole picture, in pixels. */
export const edge = 16;
export const margin = 104;
export const left = edge + margin;

/** Only more places than this can become one column, and only if the picture gets wider than this. */
const mostPlaces = 6;
const slightlyWider = 1.05;
const mostGrowth = 1.6;
/** Narrower cards have less room before their text. */
export const leastWideCard = 130;
/** Around the places inside the frame of a region. */
export const regionPadding = 6;

/** Distances inside and between the places. */
interface Spacing {
  readonly padding: number;
  readonly gap: number;
  readonly between: number;
}

export interface PlacedTable {
  readonly table: DesignTable;
  /** The right end of the columns. */
  readonly right: number;
}

/**
 * Sets the horizontal half of all boxes. All cards are equally wide. If they do not fit, equal
 * hosts become one card, then equal places one column. If that is not enough, the picture gets
 * wider.
 */
export function placeColumns(
  table: DesignTable,
  wanted: number,
  sizes: PictureSizes,
  language: Language,
): PlacedTable {
  const placed = place(table, wanted, sizes, language);
  if (table.columns.length <= mostPlaces || placed.right <= wanted * slightlyWider) return placed;
  const merged = mergeEqualColumns(table, language);
  return merged.columns.length === table.columns.length
    ? placed
    : place(merged, wanted, sizes, language);
}

function place(
  given: DesignTable,
  wanted: number,
  sizes: PictureSizes,
  language: Language,
): PlacedTable {
  const { columns, framed, regions } = given;
  const room = wanted - left - edge;
  const wide = { padding: framed ? 10 : 0, gap: 8, between: 12 };
  const tight = { padding: framed ? 6 : 0, gap: 6, between: 8 };
  let table = mergeCrowdAbove(given, room, sizes, language);
  let counts = cardCounts(table);
  let spacing = columns.length > 4 ? tight : wide;
  const widthsAt = (card: number): number[] => columnWidths(columns, counts, spacing, card);
  const total = (card: number): number =>
    widthsAt(card).reduce((sum, width) => sum + width, 0) +
    (columns.length - 1) * spacing.between +
    2 * regions.length * regionPadding;
  const most = (row: Row): number => Math.max(0, ...(counts.get(row.key)?.values() ?? []));

  let rest = table.rows.filter(({ above }) => !above).reverse();
  while (rest.length > 0) {
    const fullest = rest.reduce((a, b) => (most(b) > most(a) ? b : a));
    const least = Math.max(
      fullest.key === 'worker' ? sizes.narrowestWorker : sizes.narrowestCard,
      leastWidth(table, sizes),
    );
    // The hosts of the control plane keep their own cards for longer, and the picture grows instead.
    const limit = fullest.key === 'worker' || sizes !== usualSizes ? room : room * mostGrowth;
    if (most(fullest) < 2 || total(least) <= room) break;
    if (fullest.key !== 'worker' && spacing === wide) {
      spacing = tight;
      continue;
    }
    if (total(least) > limit) table = mergeEqualHosts(table, fullest, language);
    counts = cardCounts(table);
    rest = rest.filter((row) => row !== fullest);
  }

  const least = leastWidth(table, sizes);
  let card = Math.max(least, sizes.widestCard);
  while (card > least && total(card) > room) card = Math.max(least, card - 1);
  // Just above this width, a card has less room for text than just below it.
  if (least < leastWideCard && card >= leastWideCard) card = Math.max(card, least + 6);
  const stretch = stretchOf(total(card), room, columns.length, table.endpoints);
  const widths = widthsAt(card).map((width) => width + stretch);
  const inColumns = table.rows.map(({ cards }) => groupBy(cards, cellOf));
  let x = left;
  columns.forEach((column, at) => {
    const inRegion = regions.some((region) => region === column.region);
    if (inRegion && columns[at - 1]?.region !== column.region) x += regionPadding;
    column.box.x = x;
    column.box.width = widths[at] ?? 0;
    x += column.box.width + spacing.between;
    if (inRegion && columns[at + 1]?.region !== column.region) x += regionPadding;
    const content = contentOf(column, counts, spacing.gap, card);
    const inside = ({ x: from, width }: Span): Span => ({
      x: middleOf(column) - content.width / 2 + from,
      width,
    });
    for (const { id, box } of column.inner)
      Object.assign(box, inside(content.frames.get(id) ?? box));
    for (const cell of [column, ...column.inner]) {
      const own = content.cells.get(cell === column ? '' : cell.id);
      const whole = {
        x: column.box.x + spacing.padding,
        width: column.box.width - 2 * spacing.padding,
      };
      const span = column.inner.length === 0 || own === undefined ? whole : inside(own);
      for (const cards of inColumns) placeCards(cards.get(cell) ?? [], span, card, spacing.gap);
    }
  });
  const right = x - spacing.between;
  return {
    table,
    right: Math.max(
      right,
      ...table.rows.map((row) => (row.above ? placeAbove(row, right, sizes) : 0)),
    ),
  };
}

/** Number of cards per row and cell. A cell is a column, or a hypervisor or rack in it. */
type CardCounts = ReadonlyMap<LayerKey, ReadonlyMap<Boxed, number>>;

const cellOf = ({ inner, column }: Card): Boxed | undefined => inner ?? column;

function cardCounts({ rows }: DesignTable): CardCounts {
  return new Map(
    rows.map(({ key, cards }) => [
      key,
      new Map(Array.from(groupBy(cards, cellOf), ([cell, { length }]) => [cell, length])),
    ]),
  );
}

/** Between a hypervisor or rack and its cards. */
export const innerPadding = 6;

/** Places what is inside a column, from x = 0. */
function contentOf(
  column: PictureColumn,
  counts: CardCounts,
  gap: number,
  card: number,
): PlacedColumns {
  const widths = new Map<string, number>();
  for (const cell of [column, ...column.inner]) {
    const count = Math.max(...Array.from(counts.values(), (row) => row.get(cell) ?? 0));
    if (count > 0) widths.set(cell === column ? '' : cell.id, count * (card + gap) - gap);
  }
  const frames = column.inner.map(({ id, name }) => ({
    id,
    parent: '',
    padding: innerPadding,
    leastWidth: Math.min(widestName, widthOf(name, { size: 11 })) + 2 * innerPadding,
  }));
  return placeFrames(frames, widths, gap);
}

function columnWidths(
  columns: readonly PictureColumn[],
  counts: CardCounts,
  { padding, gap }: Spacing,
  card: number,
): number[] {
  return columns.map((column) => {
    const name = Math.min(120, widestPiece(column.name, { size: 12, bold: true })) + 8;
    return Math.max(card, contentOf(column, counts, gap, card).width, name) + 2 * padding;
  });
}

/** A longer name breaks, because it would make every card too wide. */
const widestName = 240;
const nameStyle = { size: 13, bold: true };

/** The least width of all cards. Names and addresses stay on one line. */
function leastWidth({ rows }: DesignTable, { narrowestCard }: PictureSizes): number {
  const cards = rows.filter(({ above }) => !above).flatMap((row) => row.cards);
  return Math.max(narrowestCard, ...cards.map(leastCardWidth));
}

function leastCardWidth({ name, hosts, parts, details }: Card): number {
  const names = new Set(hosts.flatMap((host) => [pictureName(host), ...host.addresses]));
  const widths = [
    (hosts.length === 1 ? widthOf : widestPiece)(name, nameStyle) + 10.5,
    ...parts.map((part) => widestPiece(part.short, { size: 12 }) + 20),
    ...details.map((text) => (names.has(text) ? widthOf : widestPiece)(text, { size: 11 }) + 12),
  ];
  const narrow = Math.max(...widths);
  // A wide card has more room before its text.
  return Math.min(widestName, Math.ceil(narrow < leastWideCard ? narrow : narrow + 6));
}

/** How much wider each column gets, so that the picture has its width or an endpoint its room. */
function stretchOf(
  total: number,
  room: number,
  columns: number,
  endpoints: readonly Bar[],
): number {
  const spare = room - total;
  // Several endpoints may have to share the width.
  const bars = endpoints.map(
    (bar) => (endpoints.length > 1 ? Math.min(160, barWidth(bar)) : barWidth(bar)) + 12,
  );
  const forBars =
    Math.min(
      room,
      bars.reduce((sum, width) => sum + width, -12),
    ) - total;
  return Math.max(0, spare < 24 * columns ? spare : forBars) / columns;
}

/** The width of an endpoint on one line, without its note. Without text, any width will do. */
export function barWidth({ name, address }: Bar): number {
  if (name === '') return 0;
  return 40 + widthOf(name, nameStyle) + 12 + widthOf(address, { size: 12 }) + 22;
}

function placeCards(cards: readonly Card[], cell: Span, width: number, gap: number): void {
  const isStack = cards.length === 1 && cards.every(({ hosts }) => hosts.length > 1);
  const start = cell.x + (cell.width - cards.length * (width + gap) + gap) / 2;
  cards.forEach(({ box }, at) =>
    Object.assign(box, isStack ? cell : { x: start + at * (width + gap), width }),
  );
}

/** Distance between cards above the places. */
function apartAbove(cards: number): number {
  return Math.min(60, 200 / cards);
}

/** Above the places, equal load balancers become one card if they do not fit. */
function mergeCrowdAbove(
  table: DesignTable,
  room: number,
  { narrowestCard }: PictureSizes,
  language: Language,
): DesignTable {
  const row = table.rows.find(({ above }) => above);
  if (row === undefined) return table;
  const count = row.cards.length;
  const least = Math.max(narrowestCard, ...row.cards.map(leastCardWidth));
  const fits = count * (least + apartAbove(count)) <= room;
  return fits ? table : mergeEqualHosts(table, row, language);
}

/** Returns the right end of the cards. */
function placeAbove(
  { cards }: Row,
  right: number,
  { narrowestCard, widestCard }: PictureSizes,
): number {
  const apart = apartAbove(cards.length);
  const least = Math.max(narrowestCard, ...cards.map(leastCardWidth));
  const width = Math.max(
    least,
    Math.min(170, widestCard, (right - left + apart) / cards.length - apart),
  );
  const run = cards.length * (width + apart) - apart;
  const start = Math.max(left, (left + right - run) / 2);
  cards.forEach(({ box }, at) => {
    box.x = start + at * (width + apart);
    box.width = width;
  });
  return start + run;
}
