import { lossAcceptanceOf } from '../../advice/accept-loss.ts';
import { advise, type Repair } from '../../advice/advise.ts';
import { needsLoadBalancingChoice } from '../../advice/choose-front.ts';
import { acceptLossId, inPlaceId, repairId } from '../../advice/describe-repair.ts';
import { designAfter } from '../../advice/next-changes.ts';
import { secondChoiceOf } from '../../advice/second-choice.ts';
import { frontQuestion } from '../../design/commands/layers/front-names.ts';
import { lacksLoadBalancing } from '../../design/graph/sketch.ts';
import {
  localizedTexts,
  message,
  type Language,
  type Localized,
  type Message,
} from '../../design/model/message.ts';
import { isHostListCellFact } from '../../design/model/provenance/unknown-facts.ts';
import { runToEnd } from '../../design/model/utils/run-to-end.ts';
import { judge, openFactsOf } from '../../verdict/judge/judge.ts';
import { asSentences, isFinishedVerdict } from '../../verdict/statement/statement.ts';
import { questionWithAnswerIds, yesToBoth } from '../edit/answer-ids.ts';
import { recommendedEndpointOffer, remedyId } from '../edit/offers.ts';
import { stepsAsClause } from './clauses.ts';
import { listUnder, type TerminalSection } from './layout.ts';
import { applyChoices, type ReportedDesign } from './shown-design.ts';
import { otherAssumptions } from './verdict.ts';

const texts = localizedTexts({
  best: 'To fix this, {steps}:',
  withoutHosts: 'Or, without new hosts, {steps}:',
  inPlace: 'Or, without a new failure domain, {steps}:',
  accept: 'Or {steps}:',
  onlyAccept: 'If this is intended, {steps}:',
  both: 'If both assumptions in the verdict are true, you can confirm them together:',
  heading: '{heading}:',
  result: 'New verdict: {verdict}',
  otherFronts: 'To see the other options, such as your own load balancer, run: {command}',
});

/**
 * The commands that settle a red or amber verdict: the repairs and the acceptance of the risk, or
 * the answers to the question that decides.
 */
export function nextStepSections(design: ReportedDesign, language: Language): TerminalSection[] {
  const { index, diagnostics } = design.checked;
  const said = judge(index);
  if (isFinishedVerdict(said)) return [];
  const question = questionSection(design);
  const asksFront = diagnostics.some(needsLoadBalancingChoice) || lacksLoadBalancing(index);
  const front = asksFront ? endpointSection(design) : [];
  if (front.length > 0) return [question, front];
  if (said.cause === undefined && question.length > 0) return [question];
  const repairs = repairSections(design, language);
  return repairs.length === 0 || said.state === 'depends' ? [question, ...repairs] : repairs;
}

function questionSection(design: ReportedDesign): TerminalSection {
  const { index, unknown } = design.checked;
  // `unconfirmedSection` has the command for `left-out`.
  const fact = [...unknown.filter(isHostListCellFact), ...openFactsOf(index)].find(
    (each) => each.fact !== 'left-out',
  );
  const question = fact && questionWithAnswerIds(index, fact);
  if (question === undefined) return [];
  return [
    listUnder(question.text, [applyChoices(design, question.answers)]),
    listUnder(
      texts.both,
      yesToBoth(index).map(({ id }) => ({ command: design.edit(`--apply ${id}`) })),
    ),
  ];
}

function endpointSection(design: ReportedDesign): TerminalSection {
  const offer = recommendedEndpointOffer(design.checked.index);
  if (offer === undefined) return [];
  const command = `quorate edit ${design.read} --list offers`;
  const others = design.read !== undefined && message(texts.otherFronts, { command });
  const { name, effects, verdict } = offer.parts;
  const below = [
    { command: design.edit(`--apply ${offer.id}`) },
    asSentences(effects),
    verdict && message(texts.result, { verdict: asSentences(verdict) }),
    verdict && otherAssumptions(designAfter(design.checked.index, offer)),
  ];
  const head = message(texts.heading, { heading: name });
  return [listUnder(frontQuestion, [{ head, below }, others])];
}

/** The best repair, the page's second choice, and the acceptance of the risk, where they exist. */
function repairSections(
  { checked: { index }, edit }: ReportedDesign,
  language: Language,
): TerminalSection[] {
  const step = (
    text: Localized,
    moves: readonly Message[],
    id: string,
    more: TerminalSection = [],
  ) => {
    const steps = stepsAsClause(moves, language);
    return [listUnder(message(text, { steps }), [{ command: edit(`--apply ${id}`) }, ...more])];
  };
  const repairStep = (text: Localized, { moves, cost, verdict, commands }: Repair, id: string) =>
    step(text, moves, id, [
      cost.length > 0 && asSentences(cost),
      message(texts.result, { verdict: asSentences([verdict.sentence]) }),
      otherAssumptions(designAfter(index, { commands })),
    ]);
  const repairs = runToEnd(advise(index));
  const [best] = repairs;
  const second = secondChoiceOf(index, repairs);
  const acceptance = lossAcceptanceOf(index);
  return [
    best && repairStep(texts.best, best, remedyId),
    second !== undefined && second.is !== 'accept'
      ? repairStep(
          texts[second.is],
          second.repair,
          second.is === 'inPlace' ? inPlaceId : repairId(1),
        )
      : undefined,
    acceptance && step(best ? texts.accept : texts.onlyAccept, [acceptance.label], acceptLossId),
  ].filter((section) => section !== undefined);
}
