import type { LabelledEdit } from '../design/commands/command.ts';
import { DesignDraft } from '../design/commands/draft.ts';
import type { TopologyIndex } from '../design/graph/topology-index.ts';
import { localizedTexts, message } from '../design/model/message.ts';
import { goalMissedRule } from '../design/model/requirements/waivers.ts';
import {
  acceptableLosses,
  goalDemandsFatalLoss,
  hasConfigFault,
} from '../verdict/diagnostics/accepted-losses.ts';
import { ruleById } from '../verdict/diagnostics/registry.ts';
import { problemsOf, undatedCheckOf } from '../verdict/diagnostics/run.ts';
import {
  acceptedRisk,
  acceptLossesCommand,
  type LossesToAccept,
} from '../verdict/diagnostics/waive.ts';
import { judge } from '../verdict/judge/judge.ts';
import { nameLosses } from '../verdict/judge/settled-losses.ts';
import type { SaidVerdict } from '../verdict/statement/statement.ts';

const texts = localizedTexts({
  accept: 'Accept the risk of losing {who}',
});

/**
 * The edit that accepts the fatal losses of a design. Plain data, so that a Web Worker can send it.
 * Its commands have an English reason, and `acceptLossesCommand` takes another one.
 */
export interface LossAcceptance extends LossesToAccept, LabelledEdit {
  /** The verdict after the edit. */
  readonly verdict: SaidVerdict;
}

/**
 * Returns the edit that accepts each loss that stops the API. Undefined unless the verdict is
 * red because of `acceptableLosses`.
 */
export function lossAcceptanceOf(index: TopologyIndex): LossAcceptance | undefined {
  const { state, colour } = judge(index);
  const isRed = state === 'fails' && colour === 'red';
  const losses = isRed && !hasConfigFault(index, problemsOf(index)) ? acceptableLosses(index) : [];
  if (losses.length === 0) return undefined;
  const covers = rulesToCover(index);
  const command = acceptLossesCommand(index.topology, { losses, covers }, acceptedRisk.en);
  const draft = new DesignDraft(index);
  draft.run(command);
  const label = message(texts.accept, { who: nameLosses(index, losses) });
  return { losses, covers, label, commands: [command], verdict: judge(draft.index) };
}

/** The rules of the listed problems that restate a loss, and that of the goal if it demands one. */
export function rulesToCover(index: TopologyIndex): string[] {
  const restating = [...problemsOf(index), ...undatedCheckOf(index).conditional]
    .map(({ rule }) => rule)
    .filter((rule) => ruleById.get(rule)?.restatesLoss);
  return [...new Set([...restating, ...(goalDemandsFatalLoss(index) ? [goalMissedRule] : [])])];
}
