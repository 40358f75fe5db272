import { endpointBarWidth } from './sized-table.ts';
import { edge } from './sizes.ts';
import { dashes, type LineOptions, type PictureSheet } from './sheet.ts';
import { drawMarginLabel, wrapLayerLabel } from './draw-labels.ts';
import { noLayerWords } from './layers.ts';
import { joinWithDots } from './names.ts';
import type { Bar } from './table.ts';
import { widthOf, wrapToWidth } from '../../design/layout/text-size.ts';
import { clientsLabelLines } from '../words.ts';
import { inLanguage } from '../../design/model/message.ts';

const nameStyle = { size: 13, bold: true };
/** The width of the “Clients” label, left of its arrow to the endpoint. */
const clientsWidth = 70;

export interface MeasuredBars {
  readonly height: number;
  /** The lines of each bar. None if every bar has room for one line. */
  readonly lines: readonly (readonly Words[])[];
}

export function measureEndpoints(sheet: PictureSheet, endpoints: readonly Bar[]): MeasuredBars {
  const short = endpoints.every((bar) => endpointBarWidth(bar) <= bar.box.width + 0.5);
  const lines = endpoints.map((bar) => (short ? [] : wrapEndpointTexts(sheet, bar)));
  const most = Math.max(...lines.map(({ length }) => length));
  return { lines, height: short ? sheet.sizes.endpoint : 16 + 15 * most };
}

export function drawEndpoints(
  sheet: PictureSheet,
  endpoints: readonly Bar[],
  { lines }: MeasuredBars,
): void {
  for (const [at, bar] of endpoints.entries()) drawEndpointBar(sheet, bar, lines[at] ?? []);
}

/**
 * Draws the “Clients” label left of the endpoints, with an arrow if there is one endpoint and it is
 * not down.
 */
export function drawClients(sheet: PictureSheet, endpoints: readonly Bar[]): void {
  const [first, second] = endpoints;
  if (first === undefined) return;
  const middle = first.box.y + first.box.height / 2;
  const [name, more] = clientsLabelLines(endpoints, first.isForOutsiders);
  drawMarginLabel(
    sheet,
    middle - 3,
    wrapLayerLabel(
      {
        ...noLayerWords,
        name: inLanguage(name, sheet.language),
        needs: inLanguage(more, sheet.language),
      },
      clientsWidth,
    ),
  );
  if (second === undefined && first.state !== 'down') {
    const from = edge + clientsWidth + 4;
    sheet.addTextBoundary({ x: from, y: middle - 8, width: 0, height: 16 });
    sheet.drawPath(
      'labels',
      `M${from} ${middle}H${Math.round(first.box.x - 6)}`,
      sheet.colours.line,
    );
    sheet.drawArrowHead('labels', first.box.x - 1, middle);
  }
}

type Words = readonly [text: string, fill: string, options: LineOptions];

function wrapEndpointTexts({ colours }: PictureSheet, bar: Bar): readonly Words[] {
  const { name, address, dnsName, kindName, premise, state, box } = bar;
  const wrapped = (text: string, fill: string, style = { size: 11 }): Words[] =>
    wrapToWidth(text, box.width - 56, style).map((line) => [line, fill, style]);
  return [
    ...wrapped(name, colours.text, nameStyle),
    ...wrapped(kindName, colours.cards[state === 'up' ? 'endpoint' : state].ink),
    ...wrapped(dnsName, colours.muted),
    ...wrapped(address, colours.muted),
    ...wrapped(premise, colours.muted),
  ];
}

function drawEndpointBar(sheet: PictureSheet, bar: Bar, lines: readonly Words[]): void {
  const { id, box, kind, name, address, dnsName, kindName, note, premise, state } = bar;
  const { text, muted, cards } = sheet.colours;
  const { ink, fill, edge: rim } = cards[state === 'up' ? 'endpoint' : state];
  const middle = box.y + box.height / 2;
  sheet.drawElementBox('cards', [id], box, Math.min(23, box.height / 2), fill, rim, {
    'stroke-dasharray': state === 'missing' ? dashes : undefined,
  });
  if (name === '') return;
  sheet.drawIcon(kind, box.x + 16, middle - 8, 16, ink);
  if (lines.length > 0) {
    lines.forEach(([words, colour, options], at) =>
      sheet.drawText('cards', words, box.x + 40, box.y + 20 + 15 * at, colour, options),
    );
    return;
  }
  sheet.drawText('cards', name, box.x + 40, middle + 4.5, text, nameStyle);
  const after = box.x + 52 + widthOf(name, nameStyle);
  sheet.drawText('cards', joinWithDots(dnsName, address), after, middle + 4.5, muted);
  const end = endpointBarWidth(bar, note) <= box.width ? note : kindName;
  const [right, style] = [box.x + box.width - 20, { size: 11, anchor: 'end' }] as const;
  const shift = end === '' || premise === '' ? 0 : 7;
  sheet.drawText('cards', end, right, middle + 4 - shift, ink, style);
  sheet.drawText('cards', premise, right, middle + 4 + shift, muted, style);
}
