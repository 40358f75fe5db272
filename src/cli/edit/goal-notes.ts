import type { TopologyIndex } from '../../design/graph/topology-index.ts';
import { hostsLackingLocation } from '../../design/graph/unplaced.ts';
import { survivalGoalOf } from '../../design/model/requirements/survival-goal.ts';
import { localizedTexts, message, type Message } from '../../design/model/message.ts';
import { bestRepair } from '../../advice/advise.ts';
import { computeTolerance } from '../../verdict/analysis/compute-tolerance.ts';
import { describeDemand } from '../../verdict/analysis/describe-demand.ts';
import { meetsToleranceDemand } from '../../verdict/analysis/meets-demand.ts';
import { explainImpossibleGoal } from '../../advice/goal/explain-impossible-goal.ts';
import { goalOfDesign } from '../../advice/goal/goal-of-design.ts';
import { mostGoalHosts } from '../../advice/goal/goal.ts';
import { blockerOf, judge } from '../../verdict/judge/judge.ts';
import { withLikelyAnswers } from '../../verdict/statement/likely-answers.ts';
import { apiLikelyWorks } from '../../verdict/statement/statement.ts';
import { questionOf } from '../../verdict/unknown/questions.ts';
import { logMessage, type Invocation } from '../command.ts';

const texts = localizedTexts({
  reached: 'The design meets its goal “{goal}”.',
  open: 'Whether the goal “{goal}” is met depends on an open question: {question}',
  doubted: 'The goal “{goal}” is not confirmed as met. Verdict: {verdict}.',
  missed: 'No repair meets the goal “{goal}”. Verdict: {verdict}.',
  repairable: 'The design does not meet its goal “{goal}”. Verdict: {verdict}.',
  exit: 'Exit code 1: the design does not meet its goal “{goal}”.',
  smaller: 'more locations, or a less demanding goal',
  impossible: 'No repair meets the goal “{goal}”. {reason} What would help: {remedies}.',
});

/** The result of `--apply goal`. */
export interface GoalOutcome {
  /** The name of the goal, if the design does not reach it. */
  readonly missed: Message | undefined;
  /** Says that the design reaches its goal, or why it does not. */
  readonly note: Message;
}

/** An open question counts with its likely answer, as in the rule `failure-domain/goal-missed`. */
export function goalOutcomeOf(index: TopologyIndex): GoalOutcome {
  const demand = survivalGoalOf(index.topology.checks);
  const likely = withLikelyAnswers(index);
  const isMet =
    apiLikelyWorks(judge(index)) && meetsToleranceDemand(demand, likely, computeTolerance(likely));
  const goal = describeDemand(demand);
  return { missed: isMet ? undefined : goal, note: describeGoalState(index, goal, isMet) };
}

/** The exit status of an edit: 1 if `--apply goal` has missed the goal. Logs the reason. */
export function exitStatusOfEdit(
  { missedGoal }: { readonly missedGoal: Message | undefined },
  invocation: Invocation,
): 0 | 1 {
  if (missedGoal === undefined) return 0;
  logMessage(invocation, message(texts.exit, { goal: missedGoal }));
  return 1;
}

function describeGoalState(index: TopologyIndex, goal: Message, isMet: boolean): Message {
  const {
    state,
    facts: [fact],
    sentence,
  } = judge(index);
  const data = { goal, verdict: sentence };
  if (!isMet && bestRepair(index) !== undefined) return message(texts.repairable, data);
  const impossible = isMet ? undefined : describeImpossibleGoal(index);
  if (impossible !== undefined) return impossible;
  const question = fact && questionOf(index, fact)?.text;
  if (question !== undefined && (!isMet || state === 'depends'))
    return message(texts.open, { ...data, question });
  if (!isMet) return message(texts.missed, data);
  return message(state === 'depends' || blockerOf(index) ? texts.doubted : texts.reached, data);
}

/** The explanation of `quorate design`, if no design in these locations reaches the goal. */
function describeImpossibleGoal(index: TopologyIndex): Message | undefined {
  const demand = survivalGoalOf(index.topology.checks);
  const goal = { ...goalOfDesign(index.topology), mostHosts: mostGoalHosts };
  // The search knows no hypervisors, and hosts without a location may be in further ones.
  const isKnown = goal.kind === demand.kind && hostsLackingLocation(index, goal.kind).length === 0;
  const found = isKnown || demand.survive.zones === 0 ? explainImpossibleGoal(goal) : undefined;
  if (found === undefined) return undefined;
  const labels = found.remedies.map(({ label }) => label);
  const remedies = labels.length > 0 ? labels : message(texts.smaller);
  return message(texts.impossible, {
    goal: describeDemand(demand),
    reason: found.reason,
    remedies,
  });
}
