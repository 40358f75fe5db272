import { availabilityOf } from '../analysis/exact/availability.ts';
import type { TopologyIndex } from '../../design/graph/topology-index.ts';
import { localizedTexts, message, type Message } from '../../design/model/message.ts';
import { describeOwnDowntime } from '../analysis/exact/downtime-notes.ts';
import { survivalKey } from '../statement/dependence.ts';
import { apiLikelyWorks, asSentences, fullVerdictText } from '../statement/statement.ts';
import { withLikelyAnswers } from '../statement/likely-answers.ts';
import { judge } from './judge.ts';

const texts = localizedTexts({
  sentences: '{one} {next}',
  worse: 'The figures below are those of the worse answer.',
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
  const [one, downtime] = [fullVerdictText(judge(index)), describeLikelyDowntime(index)];
  return downtime === undefined
    ? one
    : message(texts.sentences, { one, next: asSentences([downtime]) });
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
