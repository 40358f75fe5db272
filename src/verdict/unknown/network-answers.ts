/** This file has the answers about the network that no single open question offers. */
import type { TopologyIndex } from '../../design/graph/topology-index.ts';
import { localizedTexts, message, type Message } from '../../design/model/message.ts';
import type { UnknownFact } from '../../design/model/provenance/unknown-facts.ts';
import type { NetworkNeed } from './network-needs.ts';
import { isGoodAnswerLikely, questionOf, type FactAnswer } from './questions.ts';
import { isVlanQuestion } from './vip-move-question.ts';

const texts = localizedTexts({
  both: 'Yes to both',
  confirms: 'Confirms that {one}, and that {next}',
  withQuestion: '{one} {next}',
});

/** An answer to two questions at once. */
export interface CombinedAnswer extends FactAnswer {
  /** “Confirms that …”, with both conditions. */
  readonly effect: Message;
}

/**
 * Confirms the VLAN and the links in one edit. Undefined unless these two are all that the verdict
 * depends on, because “both” would then be unclear.
 */
export function yesToBothOf(
  index: TopologyIndex,
  facts: readonly UnknownFact[],
): CombinedAnswer | undefined {
  const [vlan, links] = facts;
  if (facts.length !== 2 || vlan?.fact !== 'subnet' || links?.fact !== 'line') return undefined;
  const [one, next] = [questionOf(index, vlan), questionOf(index, links)];
  if (!one || !next || !isVlanQuestion(one.text) || !isGoodAnswerLikely(index, vlan))
    return undefined;
  return {
    kind: 'suggestion',
    key: 'yes',
    label: message(texts.both),
    effect: message(texts.confirms, { one: one.condition, next: next.condition }),
    commands: [one, next].flatMap(({ answers: [yes] }) => yes?.commands ?? []),
  };
}

/** The keys of the answers that confirm a need. */
const confirming: readonly string[] = ['yes', 'subnet'];

/** The edits that tell the design that the network does not meet `need`. */
export function correctionsOf(index: TopologyIndex, { fact }: NetworkNeed): readonly FactAnswer[] {
  const question = questionOf(index, fact);
  if (question === undefined) return [];
  // The answers about a subnet or an appliance make sense only after their question.
  const withQuestion = (answer: FactAnswer): FactAnswer => ({
    ...answer,
    label: message(texts.withQuestion, { one: question.text, next: answer.label }),
  });
  const others = question.answers.filter(({ key }) => !confirming.includes(key));
  const standAlone = fact.fact === 'line' || isVlanQuestion(question.text);
  return standAlone ? others : others.map(withQuestion);
}
