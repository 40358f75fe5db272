import { computeVerdict } from '../verdict/analysis/compute-verdict.ts';
import { roughDowntime } from '../verdict/analysis/exact/availability-text.ts';
import { availabilityOf } from '../verdict/analysis/exact/availability.ts';
import { verdictSentence } from '../verdict/analysis/verdict-sentence.ts';
import type { Verdict } from '../verdict/analysis/verdict.ts';
import { renderDiagnostic } from '../verdict/diagnostics/render.ts';
import { checkDesign } from '../verdict/diagnostics/run.ts';
import { assumptionOf } from '../verdict/diagnostics/unknown/assumption.ts';
import { describeUnknown } from '../verdict/diagnostics/unknown/unknown-facts.ts';
import { svgMarkup } from '../format/svg-element.ts';
import type { TopologyIndex } from '../design/graph/topology-index.ts';
import {
  inTurn,
  localizedTexts,
  message,
  renderMessage,
  type Language,
  type Localized,
  type Message,
  type MessageData,
} from '../design/model/message.ts';
import { captionOf, type Caption } from '../picture/files/drawn/caption.ts';
import { descriptionOf, drawPicture } from '../picture/drawn/draw-picture.ts';
import { addressTable } from './addresses.ts';
import { assumedSubnets } from './assumed-subnets.ts';
import type { Block, Table } from './blocks.ts';
import { connectionLimits, connectionTable } from './connection-table.ts';
import { whatIfTable } from './what-if-table.ts';

const texts = localizedTexts({
  sentence: '{one}.',
  sentences: '{one} {next}',
  otherwise: 'Otherwise: {verdict}',
  whatIf: { en: 'What if', as: 'heading' },
  tableAssumes: 'This table assumes that {condition}.',
  addresses: 'Addresses',
  connections: 'Connections',
  problems: 'Open problems',
  none: 'No problems found.',
  error: 'Error: {text}',
  warning: 'Warning: {text}',
  info: 'Note: {text}',
  waived: '{count} {count|problem is|problems are} waived. The design review has the reasons.',
});

/** Longer lists would bury the control plane under its workers. */
const mostWorkers = 24;

/** A design as one page for people who decide about it. Plain data, in the order of the page. */
export interface DesignPage {
  readonly title: string;
  /** Description and verdict. */
  readonly lead: readonly Block[];
  readonly picture: {
    readonly svg: string;
    readonly width: number;
    readonly height: number;
    readonly description: string;
  };
  /** What if, addresses and connections. */
  readonly tables: readonly Block[];
  readonly problems: readonly Block[];
}

export function designPage(
  index: TopologyIndex,
  language: Language,
  verdict: Verdict = computeVerdict(index),
): DesignPage {
  const say = (text: Localized, data?: MessageData): string =>
    renderMessage(message(text, data), language);
  const caption = captionOf(index, { language }, verdict);
  const assumption = assumptionOf(index);
  const section = (title: Localized, table: Table, ...notes: readonly string[]): Block[] =>
    table.rows.length === 0
      ? []
      : [
          { kind: 'heading', level: 2, text: say(title) },
          table,
          ...notes.map((text): Block => ({ kind: 'paragraph', text })),
        ];
  const { intact, refusal } = assumption?.verdict ?? verdict;
  const works = refusal === undefined && intact.api !== 'unavailable';
  const assumed =
    assumption === undefined ? [] : [say(texts.tableAssumes, { condition: assumption.condition })];
  const otherwise = verdictSentence(index, verdict);
  const more =
    assumption === undefined
      ? works
        ? factsOf(index)
        : []
      : otherwise === undefined
        ? []
        : [message(texts.otherwise, { verdict: otherwise })];
  const text = more.length === 0 ? '' : renderMessage(inTurn(texts.sentences, more), language);
  const { description = '' } = caption;
  return {
    title: caption.heading,
    lead: [
      ...(description.trim() === '' ? [] : [{ kind: 'paragraph', text: description } as const]),
      ...(caption.verdict === ''
        ? []
        : [{ kind: 'paragraph', strong: caption.verdict, text } as const]),
    ],
    picture: pictureOf(index, caption, language),
    tables: [
      ...(works
        ? section(texts.whatIf, whatIfTable(assumption?.index ?? index, language), ...assumed)
        : []),
      ...section(texts.addresses, addressTable(index, { language, mostOthers: mostWorkers })),
      ...section(
        texts.connections,
        connectionTable(index, { language, addresses: false, mostNames: mostWorkers }),
        say(connectionLimits),
      ),
    ],
    problems: [
      { kind: 'heading', level: 2, text: say(texts.problems) },
      ...problemsOf(index, verdict, language),
    ],
  };
}

/** The downtime, and what the reader must know to believe the verdict. */
function factsOf(index: TopologyIndex): readonly Message[] {
  const own = availabilityOf(index)?.own;
  return [
    ...(own === undefined ? [] : [message(texts.sentence, { one: roughDowntime(own) })]),
    ...assumedSubnets(index),
  ];
}

function pictureOf(
  index: TopologyIndex,
  { scene }: Caption,
  language: Language,
): DesignPage['picture'] {
  const picture = drawPicture(index, { language, theme: 'light', title: false, scene });
  const { width, height } = picture.attributes;
  return {
    svg: svgMarkup(picture),
    width: Number(width),
    height: Number(height),
    description: descriptionOf(picture),
  };
}

function problemsOf(index: TopologyIndex, verdict: Verdict, language: Language): readonly Block[] {
  const { findings, waived, unknown } = checkDesign(index, { verdict });
  const items = findings.map((each) =>
    renderMessage(
      message(texts[each.severity], { text: renderDiagnostic(each, language).message }),
      language,
    ),
  );
  const untold = describeUnknown(unknown, findings);
  const notes = [
    ...(untold === undefined ? (items.length === 0 ? [message(texts.none)] : []) : [untold]),
    ...(waived.length === 0 ? [] : [message(texts.waived, { count: waived.length })]),
  ];
  return [
    ...(items.length === 0 ? [] : [{ kind: 'list', items } as const]),
    ...notes.map((note): Block => ({ kind: 'paragraph', text: renderMessage(note, language) })),
  ];
}
