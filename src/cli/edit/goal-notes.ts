import type { TopologyIndex } from '../../design/graph/topology-index.ts';
import { hostsLackingLocation } from '../../design/graph/unplaced.ts';
import { survivalGoalOf } from '../../design/model/requirements/survival-goal.ts';
import { localizedTexts, message, type Message } from '../../design/model/message.ts';
import { computeVerdict } from '../../verdict/analysis/compute-verdict.ts';
import { describeDemand } from '../../verdict/analysis/describe-demand.ts';
import { meetsToleranceDemand } from '../../verdict/analysis/reaches.ts';
import { explainImpossibleGoal } from '../../verdict/goal/explain-impossible-goal.ts';
import { goalOfDesign } from '../../verdict/goal/goal-of-design.ts';
import { mostGoalHosts } from '../../verdict/goal/goal.ts';
import { blockerOf, judge } from '../../verdict/judge/judge.ts';
import { withLikelyAnswers } from '../../verdict/statement/likely-answers.ts';
import { questionOf } from '../../verdict/unknown/questions.ts';

const texts = localizedTexts({
  reached: 'The design reaches its goal “{goal}”.',
  open: 'The goal “{goal}” depends on an open question: {question}',
  doubted: 'The goal “{goal}” is not proven. The verdict: {verdict}.',
  missed: 'No repair reaches the goal “{goal}”. The verdict: {verdict}.',
  smaller: 'more locations, or a smaller goal',
  impossible: 'No repair reaches the goal “{goal}”. {reason} What would help: {remedies}.',
});

/** Says that a design without a further repair reaches its goal, or why it does not. */
export function describeGoalState(index: TopologyIndex): Message {
  const demand = survivalGoalOf(index.topology.checks);
  const {
    state,
    facts: [fact],
    sentence,
  } = judge(index);
  const data = { goal: describeDemand(demand), verdict: sentence };
  const likely = withLikelyAnswers(index);
  const isMet = meetsToleranceDemand(demand, likely, computeVerdict(likely));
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
