import { availabilityOf } from '../analysis/exact/availability.ts';
import type { TopologyIndex } from '../../design/graph/topology-index.ts';
import { localizedTexts, message, type Message } from '../../design/model/message.ts';
import { describeOwnDowntime } from '../analysis/exact/downtime-notes.ts';
import { factKey } from '../../design/model/provenance/unknown-facts.ts';
import { conditionClausesOf, joinConditionClauses, survivalKey } from '../statement/dependence.ts';
import { allGuessedFacts } from '../statement/place-facts.ts';
import { apiLikelyWorks, asSentences, fullVerdictText } from '../statement/statement.ts';
import { likelyGoodFacts, withLikelyAnswers } from '../statement/likely-answers.ts';
import { judge } from './judge.ts';

const texts = localizedTexts({
  sentences: '{one} {next}',
  qualified: { en: '{what}, {condition}', as: 'verdict' },
  if: 'if {condition}',
  applies: 'These figures apply {condition}.',
  worse: 'The figures below assume the less favourable answer.',
});

/**
 * Describes the downtime with the likely answers: “About 1 minute down a year”. Undefined if the
 * API does not work.
 */
export function describeLikelyDowntime(index: TopologyIndex): Message | undefined {
  const said = judge(index);
  // Show no downtime if only assumed elements are fatal, because they would dominate the figure.
  const isGuess = said.state === 'depends' && said.condition === undefined;
  const own =
    apiLikelyWorks(said) && !isGuess ? availabilityOf(withLikelyAnswers(index))?.own : undefined;
  return own && describeOwnDowntime(index.topology, own);
}

/** The whole verdict, and then the downtime. */
export function verdictWithDowntime(index: TopologyIndex): Message {
  const [one, next] = [fullVerdictText(judge(index)), downtimeAfterVerdict(index)];
  return next === undefined ? one : message(texts.sentences, { one, next });
}

/**
 * The downtime as a sentence that follows the whole verdict. After “Otherwise: …” it repeats the
 * condition, because it would seem to describe that other case.
 */
export function downtimeAfterVerdict(index: TopologyIndex): Message | undefined {
  const [what, { otherwise, condition }] = [describeLikelyDowntime(index), judge(index)];
  return (
    what &&
    asSentences([otherwise && condition ? message(texts.qualified, { what, condition }) : what])
  );
}

/** A sentence about the answers that the downtime assumes. Undefined if it depends on none. */
export function describeDowntimeCase(index: TopologyIndex): Message | undefined {
  const said = judge(index);
  // A verdict that names a certain failure has no condition, but its downtime can have one.
  const likely = new Set(likelyGoodFacts(index).map(factKey));
  const clauses = conditionClausesOf(
    index,
    said.facts.filter((fact) => likely.has(factKey(fact))),
    allGuessedFacts(index),
  );
  const condition =
    said.condition ??
    (clauses.length > 0
      ? message(texts.if, { condition: joinConditionClauses(clauses) })
      : undefined);
  return condition && message(texts.applies, { condition });
}

/**
 * Returns a warning for tables, whose figures count uncertain parts as failed. Undefined if the
 * likely answers give the same tolerances.
 */
export function worstCaseFiguresNote(index: TopologyIndex): Message | undefined {
  return survivalKey(index) === survivalKey(withLikelyAnswers(index))
    ? undefined
    : message(texts.worse);
}
