/** The links between zones, below their frames. A picture has them only while one of them is cut. */
import { widthOf } from '../../design/layout/text-size.ts';
import { inLanguage } from '../../design/model/message.ts';
import { roundToTenth } from '../../format/svg-element.ts';
import { pictureTexts } from '../words.ts';
import { peerLinesOf } from './peer-lines.ts';
import type { PictureSheet } from './sheet.ts';
import {
  bottomOf,
  middleOf,
  type DesignTable,
  type PictureBox,
  type PictureColumn,
} from './table.ts';

/** A link that is cut, or one over which etcd members still replicate past the cut. */
export interface SiteLink {
  readonly kind: 'cut' | 'etcd';
  /** From left to right, each with the x at which the link leaves it. */
  readonly ends: readonly [End, End];
  readonly label: string;
  /** Where the label is, in the middle of the horizontal part. */
  readonly labelBox: PictureBox;
}

interface End {
  readonly column: PictureColumn;
  readonly x: number;
}

const labelStyle = { size: 12, bold: true };
const labelHeight = 22;
/** The distance between the horizontal parts of two links. */
const level = 30;
/** The distance between two links that leave the same column. */
const lane = 14;
/** The room for the cross before the label of a cut link. */
const crossWidth = 16;

/** Draws the links at `sheet.y`, the shortest first, and advances `sheet.y` past them. */
export function drawSiteLinks(sheet: PictureSheet, table: DesignTable): readonly SiteLink[] {
  const used = new Map<PictureColumn, number>();
  const endAt = (column: PictureColumn, outwards: 1 | -1): End => {
    const count = used.get(column) ?? 0;
    used.set(column, count + 1);
    const x = middleOf(column) + outwards * Math.min(count * lane, column.box.width / 2 - lane);
    return { column, x: roundToTenth(x) };
  };
  const links = linkedColumns(table).map(({ kind, left, right }, at): SiteLink => {
    const ends = [endAt(left, -1), endAt(right, 1)] as const;
    const label = inLanguage(
      pictureTexts[kind === 'cut' ? 'linkCut' : 'replicate'],
      sheet.language,
    );
    const width = widthOf(label, labelStyle) + 22 + (kind === 'cut' ? crossWidth : 0);
    const [x, y] = [(ends[0].x + ends[1].x - width) / 2, sheet.y + 12 + at * level];
    return { kind, ends, label, labelBox: { x, y, width, height: labelHeight } };
  });
  // A link that began at its zone would cross the name of the region around it.
  const top = table.regions.length > 0 ? sheet.y : undefined;
  for (const link of links) drawLine(sheet, link, top);
  for (const link of links) drawLabel(sheet, link);
  sheet.y += links.length * level + (links.length > 0 ? 4 : 0);
  return links;
}

function linkedColumns({ columns, rows, cutLinks, isCut }: DesignTable) {
  const columnOf = (zone: string) => columns.find(({ elements }) => elements.includes(zone));
  const bypasses = rows
    .flatMap((row) => peerLinesOf(row, isCut))
    .flatMap((line) => (line.colour === 'etcdLine' ? line.bypasses : []));
  const all = [
    ...cutLinks.map((zones) => ({ kind: 'cut' as const, ends: zones.map(columnOf) })),
    ...bypasses.map((pair) => ({
      kind: 'etcd' as const,
      ends: pair.map(({ card }) => card.column),
    })),
  ].flatMap(({ kind, ends }) => {
    const [left, right] = columns.filter((column) => ends.includes(column));
    return left && right ? { kind, left, right } : [];
  });
  const unique = new Map(
    all.map((each) => [`${each.kind} ${each.left.id} ${each.right.id}`, each]),
  );
  const lengthOf = ({ left, right }: (typeof all)[number]) => middleOf(right) - middleOf(left);
  return [...unique.values()].toSorted((a, b) => lengthOf(a) - lengthOf(b));
}

function drawLine(sheet: PictureSheet, { kind, ends, labelBox }: SiteLink, top?: number): void {
  const y = roundToTenth(labelBox.y + labelHeight / 2);
  const [left, right] = [labelBox.x, labelBox.x + labelBox.width].map(roundToTenth);
  // Each half runs from its zone to the label, so that a dash touches the zone.
  const halves = ends.map(({ column, x }) => {
    const start = `M${x} ${roundToTenth(top ?? bottomOf(column))}`;
    if (x >= left! && x <= right!) return `${start}V${roundToTenth(labelBox.y)}`;
    return `${start}V${y}H${x < left! ? left : right}`;
  });
  const d = halves.join('');
  if (kind === 'cut')
    sheet.drawPath('links', d, sheet.colours.bad, 3, { 'stroke-dasharray': '7 5' });
  else sheet.drawPath('links', d, sheet.colours.etcdLine, 3);
}

function drawLabel(sheet: PictureSheet, { kind, label, labelBox: box }: SiteLink): void {
  const { bad, etcdLine, ground, text } = sheet.colours;
  const isCut = kind === 'cut';
  const [x, y] = [roundToTenth(box.x + 11), roundToTenth(box.y + labelHeight / 2)];
  sheet.drawRect('cards', box, labelHeight / 2, isCut ? bad : ground, isCut ? bad : etcdLine);
  if (isCut) sheet.drawPath('cards', `M${x} ${y - 4.5}l9 9m0 -9l-9 9`, ground, 2);
  sheet.drawText(
    'cards',
    label,
    x + (isCut ? crossWidth : 0),
    y + 4,
    isCut ? ground : text,
    labelStyle,
  );
}
