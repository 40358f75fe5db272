import type { Language } from '../../design/model/message.ts';
import { groupedBy } from './link-groups.ts';
import { mergeEqualColumns } from './merge-columns.ts';
import { mergeEqualHosts } from './merge-hosts.ts';
import {
  middleOf,
  type Bar,
  type Card,
  type PictureColumn,
  type DesignTable,
  type LayerKey,
  type Row,
} from './table.ts';
import type { PictureSizes } from './sizes.ts';
import { widestPiece, widthOf } from '../../design/layout/text-size.ts';

/** Sizes of the whole picture, in pixels. */
export const edge = 16;
export const margin = 104;
export const left = edge + margin;

/** Only more places than this can become one column, and only if the picture gets wider than this. */
const mostPlaces = 6;
const slightlyWider = 1.05;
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
    if (most(fullest) < 2 || total(least) <= room) break;
    if (fullest.key !== 'worker' && spacing === wide) {
      spacing = tight;
      continue;
    }
    table = mergeEqualHosts(table, fullest, language);
    counts = cardCounts(table);
    rest = rest.filter((row) => row !== fullest);
  }

  const least = leastWidth(table, sizes);
  let card = sizes.widestCard;
  while (card > least && total(card) > room) card = Math.max(least, card - 1);
  const stretch = stretchOf(total(card), room, columns.length, table.endpoints);
  const widths = widthsAt(card).map((width) => width + stretch);
  const inColumns = table.rows.map(({ cards }) => groupedBy(cards, (each) => each.column));
  let x = left;
  columns.forEach((column, at) => {
    const inRegion = regions.some((region) => region === column.region);
    if (inRegion && columns[at - 1]?.region !== column.region) x += regionPadding;
    column.box.x = x;
    column.box.width = widths[at] ?? 0;
    x += column.box.width + spacing.between;
    if (inRegion && columns[at + 1]?.region !== column.region) x += regionPadding;
    for (const cards of inColumns) placeCards(cards.get(column) ?? [], column, card, spacing);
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

/** Number of cards per row and column. */
type CardCounts = ReadonlyMap<LayerKey, ReadonlyMap<PictureColumn, number>>;

function cardCounts({ rows }: DesignTable): CardCounts {
  return new Map(
    rows.map(({ key, cards }) => {
      const counts = new Map<PictureColumn, number>();
      for (const { column } of cards) {
        if (column !== undefined) counts.set(column, (counts.get(column) ?? 0) + 1);
      }
      return [key, counts];
    }),
  );
}

function columnWidths(
  columns: readonly PictureColumn[],
  counts: CardCounts,
  { padding, gap }: Spacing,
  card: number,
): number[] {
  return columns.map((column) => {
    const count = Math.max(1, ...Array.from(counts.values(), (row) => row.get(column) ?? 0));
    const name = Math.min(120, widestPiece(column.name, { size: 12, bold: true })) + 8;
    return Math.max(count * card + (count - 1) * gap, name) + 2 * padding;
  });
}

const nameStyle = { size: 13, bold: true };

/** The least width of all cards. A short name stays on one line, a longer one breaks. */
function leastWidth({ rows }: DesignTable, { narrowestCard }: PictureSizes): number {
  const cards = rows.filter(({ above }) => !above).flatMap((row) => row.cards);
  return Math.max(narrowestCard, ...cards.map(leastCardWidth));
}

function leastCardWidth({ name, hosts, parts, details }: Card): number {
  const one = hosts.length === 1;
  const short = one && widthOf(name, nameStyle) < 70;
  const widths = [
    (short ? widthOf : widestPiece)(name, nameStyle) + 10.5,
    ...parts.map((part) => widestPiece(part.short, { size: 12 }) + 20),
    ...(one ? details.map((text) => widestPiece(text, { size: 11 }) + 12) : []),
  ];
  return Math.min(120, Math.max(...widths));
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

function placeCards(
  cards: readonly Card[],
  column: PictureColumn,
  width: number,
  { gap, padding }: Spacing,
): void {
  const [first] = cards;
  if (cards.length === 1 && first !== undefined && first.hosts.length > 1) {
    first.box.x = column.box.x + padding;
    first.box.width = column.box.width - 2 * padding;
    return;
  }
  const run = cards.length * (width + gap) - gap;
  cards.forEach(({ box }, at) => {
    box.x = middleOf(column) - run / 2 + at * (width + gap);
    box.width = width;
  });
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
