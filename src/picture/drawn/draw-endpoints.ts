import { barWidth } from './sized-table.ts';
import { edge } from './sizes.ts';
import { dashes, type LineOptions, type PictureSheet } from './sheet.ts';
import { drawLabel, layerLabel } from './draw-labels.ts';
import type { Bar } from './table.ts';
import { widthOf, wrapToWidth } from '../../design/layout/text-size.ts';
import { clientWords } from '../words.ts';
import { inLanguage } from '../../design/model/message.ts';

const nameStyle = { size: 13, bold: true };

export interface MeasuredBars {
  readonly height: number;
  /** The lines of each bar. None if every bar has room for one line. */
  readonly lines: readonly (readonly Words[])[];
}

export function measureEndpoints(sheet: PictureSheet, endpoints: readonly Bar[]): MeasuredBars {
  const short = endpoints.every((bar) => barWidth(bar) <= bar.box.width);
  const lines = endpoints.map((bar) => (short ? [] : linesOf(sheet, bar)));
  const most = Math.max(...lines.map(({ length }) => length));
  return { lines, height: short ? sheet.sizes.endpoint : 16 + 15 * most };
}

export function drawEndpoints(
  sheet: PictureSheet,
  endpoints: readonly Bar[],
  { lines }: MeasuredBars,
): void {
  for (const [at, bar] of endpoints.entries()) drawBar(sheet, bar, lines[at] ?? []);
}

/** Writes left of the endpoints who uses them. */
export function drawClients(sheet: PictureSheet, endpoints: readonly Bar[]): void {
  const [first, second] = endpoints;
  if (first === undefined) return;
  const middle = first.box.y + first.box.height / 2;
  const [name, more] = clientWords(endpoints, first.isForOutsiders);
  drawLabel(
    sheet,
    middle - 3,
    layerLabel(inLanguage(name, sheet.language), inLanguage(more, sheet.language)),
  );
  if (second === undefined && first.state !== 'down') {
    const from = edge + 74;
    sheet.keepFree({ x: from, y: middle - 8, width: 0, height: 16 });
    sheet.path('labels', `M${from} ${middle}H${Math.round(first.box.x - 6)}`, sheet.colours.line);
    sheet.arrow('labels', first.box.x - 1, middle);
  }
}

type Words = readonly [text: string, fill: string, options: LineOptions];

function linesOf({ colours }: PictureSheet, { name, address, box }: Bar): readonly Words[] {
  const room = box.width - 56;
  return [
    ...wrapToWidth(name, room, nameStyle).map((text): Words => [text, colours.text, nameStyle]),
    ...wrapToWidth(address, room, { size: 11 }).map((text): Words => [
      text,
      colours.muted,
      { size: 11 },
    ]),
  ];
}

function drawBar(sheet: PictureSheet, bar: Bar, lines: readonly Words[]): void {
  const { id, box, kind, name, address, note, state } = bar;
  const { text, muted, cards } = sheet.colours;
  const { ink, fill, edge: rim } = cards[state === 'up' ? 'endpoint' : state];
  const middle = box.y + box.height / 2;
  sheet.shape('cards', [id], box, Math.min(23, box.height / 2), fill, rim, {
    'stroke-dasharray': state === 'missing' ? dashes : undefined,
  });
  if (name === '') return;
  sheet.icon(kind, box.x + 16, middle - 8, 16, ink);
  if (lines.length > 0) {
    lines.forEach(([words, colour, options], at) =>
      sheet.text('cards', words, box.x + 40, box.y + 20 + 15 * at, colour, options),
    );
    return;
  }
  sheet.text('cards', name, box.x + 40, middle + 4.5, text, nameStyle);
  const after = box.x + 52 + widthOf(name, nameStyle);
  sheet.text('cards', address, after, middle + 4.5, muted);
  if (barWidth(bar) + widthOf(note, { size: 11 }) + 20 < box.width) {
    const end = { size: 11, anchor: 'end' } as const;
    sheet.text('cards', note, box.x + box.width - 20, middle + 4, ink, end);
  }
}
