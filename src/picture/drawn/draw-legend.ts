import { flowPorts } from '../../design/graph/flows.ts';
import { widthOf, wrapToWidth } from '../../design/layout/text-size.ts';
import {
  message,
  renderMessage,
  type Localized,
  type MessageData,
} from '../../design/model/message.ts';
import type { LinkLines } from './link-lines.ts';
import { edge } from './sizes.ts';
import { dashes, type PictureSheet } from './sheet.ts';
import type { DesignTable, LineColour } from './table.ts';
import { pictureTexts } from '../words.ts';

type Sample = 'arrow' | 'dashes' | 'thick' | 'gap' | 'card' | 'none';

interface Item {
  readonly sample: Sample;
  readonly words: string;
  readonly colour: LineColour | 'amber';
}

/** The contents of a picture, which decide the entries of its legend. */
export interface Explained {
  readonly table: DesignTable;
  readonly lines: LinkLines;
  /** The suffixes that were cut from host names to shorten them. */
  readonly endings: readonly string[];
  readonly ports?: boolean;
}

const style = { size: 11 };

/** Draws the legend, with entries only for the line styles and terms that the picture uses. */
export function drawLegend(sheet: PictureSheet, explained: Explained, width: number): void {
  let x = edge;
  legendItems(sheet, explained).forEach((item, at) => {
    const indent = item.sample === 'none' ? 0 : 34;
    const needed = indent + widthOf(item.words, style);
    // Leave a larger gap if the table has no frames, because the last row's label can then extend
    // below its cards.
    if (at === 0) sheet.y += explained.table.framed ? 24 : 32;
    else if (x + needed > width - edge) {
      x = edge;
      sheet.y += 18;
    }
    drawLegendSample(sheet, item, Math.round(x));
    wrapToWidth(item.words, width - 2 * edge - indent, style).forEach((line, below) => {
      if (below > 0) sheet.y += 14;
      sheet.drawText('legend', line, x + indent, sheet.y, sheet.colours.muted, style);
    });
    x += needed + 20;
  });
}

function legendItems(
  sheet: PictureSheet,
  { table, lines, endings, ports = false }: Explained,
): Item[] {
  const items: Item[] = [];
  const add = (
    sample: Sample,
    text: Localized,
    colour: Item['colour'] = 'line',
    data?: MessageData,
  ) => {
    items.push({ sample, colour, words: renderMessage(message(text, data), sheet.language) });
  };
  const hasJoinLine = (colour: LineColour): boolean =>
    sheet.layers.joins.some(({ attributes }) => attributes['stroke'] === sheet.colours[colour]);
  if (lines.hasArrows('line')) add('arrow', pictureTexts.requests);
  if (lines.losing) add('arrow', pictureTexts.failingRequests, 'amber');
  // A picture with only VIPs and load balancers is about VIP failover, so its legend names VRRP.
  const isPair =
    table.endpoints.every(({ kind }) => kind === 'vip') &&
    table.rows.every(({ key }) => key === 'load-balancer');
  if (lines.dashed) add('dashes', isPair ? pictureTexts.takesOverByVrrp : pictureTexts.takesOver);
  if (lines.hasBalancerBus) add('thick', pictureTexts.eachToEach);
  else if (hasJoinLine('line')) add('thick', pictureTexts.joinedBalancers);
  if (lines.hasArrows('etcdLine')) add('arrow', pictureTexts.toEtcd, 'etcdLine');
  if (hasJoinLine('etcdLine') || table.links.some(({ peers }) => peers)) {
    add('thick', ports ? pictureTexts.replicateOn : pictureTexts.replicate, 'etcdLine', {
      port: String(flowPorts.etcdPeers),
    });
  }
  if (lines.crossed) add('gap', pictureTexts.noMeeting);
  if (table.hasLeaderless) add('card', pictureTexts.explainLeaderless);
  const needs = table.rows
    .flatMap((row) => [row, ...row.slots])
    .find(({ key, needs: text }) => key.startsWith('etcd:') && text !== '')?.needs;
  if (needs !== undefined) {
    add('none', pictureTexts.explainNeeds, 'line', { needs: needs.split(' · ')[0] ?? needs });
  }
  const cards = table.rows.flatMap((row) => row.cards);
  if (cards.some(({ dashed, parts }) => dashed || parts.some(({ learner }) => learner))) {
    add('none', pictureTexts.explainLearner);
  }
  if (endings.length > 0) add('none', pictureTexts.withoutEndings, 'line', { endings });
  return items;
}

function drawLegendSample(sheet: PictureSheet, { sample, colour }: Item, x: number): void {
  if (sample === 'none') return;
  const stroke = sheet.colours[colour];
  const at = `M${x} ${sheet.y - 4}`;
  sheet.addTextBoundary({ x, y: sheet.y - 11, width: 27, height: 14 });
  if (sample === 'card') {
    const { fill, edge: rim } = sheet.colours.cards.missing;
    const box = { x, y: sheet.y - 11, width: 27, height: 14 };
    sheet.drawRect('legend', box, 3, fill, rim, { 'stroke-dasharray': dashes });
  } else if (sample === 'gap')
    sheet.drawPath('legend', `${at}h9m8 0h9M${x + 13} ${sheet.y - 11}v14`, stroke);
  else if (sample === 'thick') sheet.drawPath('legend', `${at}h27`, stroke, 3);
  else {
    const dashed = sample === 'dashes' ? dashes : undefined;
    sheet.drawPath('legend', `${at}h20`, stroke, 1.5, { 'stroke-dasharray': dashed });
    sheet.drawArrowHead('legend', x + 27, sheet.y - 4, stroke);
  }
}
