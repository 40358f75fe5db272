import { durationText } from '../verdict/analysis/duration-text.ts';
import { explainScenarioSteps } from '../verdict/analysis/scenario/explain-scenario.ts';
import { scenarioStepClause } from '../verdict/analysis/scenario/explain/scenario-step-clause.ts';
import { nameMessage } from '../verdict/analysis/scenario/explain/names.ts';
import type {
  AddressMove,
  PlayedScenario,
  SideReport,
} from '../verdict/analysis/scenario/scenario-report.ts';
import { scenarioAfter } from '../verdict/analysis/scenario/scenario-steps.ts';
import { cutLinkHeadlineOf } from '../verdict/analysis/scenario/tell-failure.ts';
import type { TopologyIndex } from '../design/graph/topology-index.ts';
import { localizedTexts, message, type Language, type Message } from '../design/model/message.ts';
import { heading, listBlock, type BlockPart } from './blocks/block.ts';
import { asSentences } from '../verdict/statement/statement.ts';
import { joinSentences } from './blocks/inline.ts';
import { printMarkdown } from './blocks/print-markdown.ts';

/** The most scenario steps in one report, because every step must be simulated. */
const mostSteps = 500;

const texts = localizedTexts({
  title: 'Scenarios',
  model:
    'What happens step by step, and how long it takes with the timeouts in this bundle’s configs. This is a model, not a guarantee.',
  modelOfDesign:
    'What happens step by step, and how long it takes with this design’s timeouts. This is a model, not a guarantee.',
  noSteps: 'No steps.',
  more: '{count} more {count|step is|steps are} not shown.',
  step: '{number}. {what}',
  moves: '{endpoint}: fails over from {from} to {to} in {time}. {why}.',
  taken: '{endpoint}: {to} takes over in {time}. {why}.',
  both: '{endpoint}: {to} also claims it in {time}. {why}.',
  lost: '{endpoint} no longer responds. {why}.',
  interrupted: '{time}: {what}.',
});

/** Explains the saved scenarios step by step as Markdown. Undefined without scenarios. */
export function scenariosReport(index: TopologyIndex, language: Language): string | undefined {
  const parts = savedScenarioBlocks(index, 'document');
  return parts === false ? undefined : printMarkdown(parts, language);
}

/** Heading levels of the title, a scenario and a step, on a separate page or as a part of one. */
const levels = { document: [1, 2, 3], part: [2, 3, 4] } as const;

/** Explains the saved scenarios. Empty without scenarios. */
export function savedScenarioBlocks(index: TopologyIndex, place: keyof typeof levels): BlockPart {
  const { scenarios } = index.topology;
  const [ofTitle, ofScenario, ofStep] = levels[place];
  let left = mostSteps;
  const told = scenarios.map(({ id, name, steps }): BlockPart => {
    const shown = steps.slice(0, left);
    left -= shown.length;
    const reports = [...explainScenarioSteps(index, shown)];
    const more = steps.length - shown.length;
    return [
      heading(ofScenario, name || id),
      steps.length === 0 && texts.noSteps,
      shown.map((step, at) => [
        heading(
          ofStep,
          message(texts.step, { number: at + 1, what: scenarioStepClause(index, step) }),
        ),
        reports[at] &&
          stepBlocks(index, {
            scenario: scenarioAfter(shown.slice(0, at + 1)),
            report: reports[at],
          }),
      ]),
      more > 0 && message(texts.more, { count: more }),
    ];
  });
  return (
    told.length > 0 && [
      heading(ofTitle, texts.title),
      place === 'part' ? texts.modelOfDesign : texts.model,
      told,
    ]
  );
}

function stepBlocks(index: TopologyIndex, played: PlayedScenario): BlockPart {
  const cut = cutLinkHeadlineOf(index, played);
  return [
    cut && joinSentences(asSentences([cut.result]), cut.note ?? false, cut.advice ?? false),
    played.report.sides.map((side) => partitionSideBlocks(index, side)),
  ];
}

function partitionSideBlocks(index: TopologyIndex, side: SideReport): BlockPart {
  const { sentence, moves, interruptions, consequences } = side;
  const items = [
    ...moves.map((move) => describeVipMove(index, move)),
    ...interruptions.map(({ what, takes }) =>
      message(texts.interrupted, { time: durationText(takes), what }),
    ),
    ...consequences,
  ];
  return [sentence, listBlock(items)];
}

function describeVipMove(
  index: TopologyIndex,
  { endpoint, from, to, isHeldByBoth, takes, why }: AddressMove,
): Message {
  const said = { endpoint: nameMessage(index, endpoint), why };
  if (to === null || takes === null) return message(texts.lost, said);
  const taken = { ...said, to: nameMessage(index, to), time: durationText(takes) };
  if (isHeldByBoth) return message(texts.both, taken);
  return from === null
    ? message(texts.taken, taken)
    : message(texts.moves, { ...taken, from: nameMessage(index, from) });
}
