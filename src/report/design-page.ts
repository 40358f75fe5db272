import { computeVerdict } from '../verdict/analysis/compute-verdict.ts';
import { roughDowntime } from '../verdict/analysis/exact/availability-text.ts';
import { availabilityOf } from '../verdict/analysis/exact/availability.ts';
import { verdictSentence } from '../verdict/analysis/verdict-sentence.ts';
import type { Verdict } from '../verdict/analysis/verdict.ts';
import { textsOf } from '../verdict/diagnostics/render.ts';
import { checkDesign } from '../verdict/diagnostics/run.ts';
import { assumptionOf } from '../verdict/diagnostics/unknown/assumption.ts';
import { describeUnknown } from '../verdict/diagnostics/unknown/unknown-facts.ts';
import { svgMarkup } from '../format/svg-element.ts';
import type { TopologyIndex } from '../design/graph/topology-index.ts';
import {
  inTurn,
  localizedTexts,
  message,
  type Language,
  type Localized,
  type Message,
} from '../design/model/message.ts';
import { captionOf, type Caption } from '../picture/files/drawn/caption.ts';
import { descriptionOf, drawPicture } from '../picture/drawn/draw-picture.ts';
import { addressTable } from './addresses.ts';
import { assumedSubnets } from './assumed-subnets.ts';
import {
  heading,
  blocksOf,
  paragraph,
  listBlock,
  type Block,
  type TableBlock,
  type BlockPart,
} from './blocks/block.ts';
import { spaced, strongText } from './blocks/inline.ts';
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
  readonly language: Language;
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
  const caption = captionOf(index, { language }, verdict);
  const assumption = assumptionOf(index);
  const section = (title: Localized, table: TableBlock, note?: BlockPart): BlockPart =>
    table.rows.length > 0 && [heading(2, title), table, note];
  const { intact, refusal } = assumption?.verdict ?? verdict;
  const works = refusal === undefined && intact.api !== 'unavailable';
  const assumed = assumption && message(texts.tableAssumes, { condition: assumption.condition });
  const otherwise = verdictSentence(index, verdict);
  const more =
    assumption === undefined
      ? works
        ? factsOf(index)
        : []
      : otherwise === undefined
        ? []
        : [message(texts.otherwise, { verdict: otherwise })];
  const { description = '' } = caption;
  return {
    language,
    title: caption.heading,
    lead: blocksOf(
      description.trim() !== '' && paragraph(description),
      caption.verdict !== '' && spaced(strongText(caption.verdict), inTurn(texts.sentences, more)),
    ),
    picture: pictureOf(index, caption, language),
    tables: blocksOf(
      works && section(texts.whatIf, whatIfTable(assumption?.index ?? index), assumed),
      section(texts.addresses, addressTable(index, { language, mostOthers: mostWorkers })),
      section(
        texts.connections,
        connectionTable(index, { language, addresses: false, mostNames: mostWorkers }),
        connectionLimits,
      ),
    ),
    problems: blocksOf(heading(2, texts.problems), problemsOf(index, verdict)),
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

function problemsOf(index: TopologyIndex, verdict: Verdict): BlockPart {
  const { findings, waived, unknown } = checkDesign(index, { verdict });
  return [
    listBlock(
      findings.map((each) => message(texts[each.severity], { text: textsOf(each).message })),
    ),
    describeUnknown(unknown, findings) ?? (findings.length === 0 && texts.none),
    waived.length > 0 && message(texts.waived, { count: waived.length }),
  ];
}
