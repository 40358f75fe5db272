/** The stars of one design's column, and the sentences that explain them. */
import { nameInText } from '../design/graph/name-of.ts';
import type { TopologyIndex } from '../design/graph/topology-index.ts';
import { localizedTexts, message, renderMessage, type Message } from '../design/model/message.ts';
import { factKey, type UnknownFact } from '../design/model/provenance/unknown-facts.ts';
import { goalMissedRule } from '../design/model/requirements/waivers.ts';
import { sameValue } from '../design/model/utils/same-value.ts';
import { joinWithAnd } from '../design/model/wording/join-list.ts';
import { pictureName } from '../picture/drawn/names.ts';
import { judge } from '../verdict/judge/judge.ts';
import { conditionClausesOf, joinConditionClauses } from '../verdict/statement/dependence.ts';
import { allGuessedFacts } from '../verdict/statement/place-facts.ts';
import { describeNeeds } from '../verdict/statement/statement.ts';
import { conditionOf, isGoodAnswerLikely } from '../verdict/unknown/questions.ts';
import type { Outcome } from './event-outcome.ts';
import { hasEventOutcomes, type EventRow } from './events.ts';
import { hostNetworksOf, type HostNetwork } from './host-networks.ts';

const texts = localizedTexts({
  network: 'One network across {sites}',
  unconfirmed: 'Not confirmed: one network across {sites}',
  open: 'Only if {clause}',
  doubt: 'Only {clause}',
  unless: 'Unless {clause}',
  redundant: 'the storage “{name}” is redundant',
  note: '* {note}',
});

export interface ColumnConditions {
  readonly isStarred: (outcome: Outcome) => boolean;
  /** What the outcomes rely on. The sentences that explain a star begin with one. */
  readonly reliesOn: readonly Message[];
  /** The verdict, if it names a problem that no event shows. */
  readonly problem: Message | undefined;
}

const starredNote = (note: Message): Message => message(texts.note, { note });

/**
 * A star marks the outcomes that an open question decides. A doubt of the verdict that no event can
 * simulate, such as an incomplete import or an error, marks every outcome in which the API works.
 */
export function conditionsOfColumn(
  index: TopologyIndex,
  rows: readonly EventRow[],
  column: number,
): ColumnConditions {
  const said = judge(index);
  if (!hasEventOutcomes(index))
    return { isStarred: () => false, reliesOn: [], problem: said.sentence };
  const outcomes = rows.map(({ cells }) => cells[column]!);
  const onlyIf = outcomes.flatMap((each) => each.onlyIf ?? []);
  const unless = outcomes.flatMap((each) => each.unless ?? []);
  const simulated = new Set(
    outcomes
      .filter((_, at) => !rows[at]?.isDouble)
      .flatMap((each) => [...(each.onlyIf ?? []), ...(each.unless ?? [])])
      .map(factKey),
  );
  // The outcomes do not assume an unlikely answer, such as further masters, so they cannot rely on it.
  const guesses = new Set(allGuessedFacts(index).map(factKey));
  const others = [
    ...said.facts.filter((fact) => guesses.has(factKey(fact)) || isGoodAnswerLikely(index, fact)),
    ...(said.incomplete ? [{ fact: 'left-out' } as const] : []),
  ].filter((fact) => !simulated.has(factKey(fact)));
  // Otherwise the cause is that of a loss, which has its row.
  const isCauseHidden = said.cause !== undefined && said.colour === 'amber' && !said.losesRequests;
  const doubt = isCauseHidden ? said.condition : undefined;
  const error = said.caveat ?? (isCauseHidden && !doubt ? said.sentence : undefined);
  // A missed goal changes no outcome.
  const isInError = error !== undefined && said.cause?.rule !== goalMissedRule;
  const isAllInDoubt = others.length > 0 || doubt !== undefined || isInError;
  return {
    isStarred: (outcome) =>
      Boolean(outcome.onlyIf?.[0] ?? outcome.unless?.[0] ?? (isAllInDoubt && outcome.canWork)),
    reliesOn: [
      ...describeAssumptions(index, [...onlyIf, ...others]),
      ...(doubt ? [starredNote(message(texts.doubt, { clause: doubt }))] : []),
      ...(unless.length > 0 ? [starredNote(describeUnless(index, unless))] : []),
    ],
    problem: error && (isInError ? starredNote(error) : error),
  };
}

function describeUnless(index: TopologyIndex, facts: readonly UnknownFact[]): Message {
  // The verdict's clause says that the storage does not fail, which the event contradicts.
  const arrays = facts.flatMap(({ fact, element = '' }) =>
    fact === 'storage' ? message(texts.redundant, { name: nameInText(index, element) }) : [],
  );
  const others = facts.filter(({ fact }) => fact !== 'storage');
  const clause = joinConditionClauses([...conditionClausesOf(index, others), ...arrays]);
  return message(texts.unless, { clause });
}

/** What the verdict needs from the network, and then the other open `facts`. */
function describeAssumptions(index: TopologyIndex, facts: readonly UnknownFact[]): Message[] {
  const networks = hostNetworksOf(index).filter(({ vipSites }) => vipSites.length > 1);
  const isAbout = ({ vips }: HostNetwork, { fact, element }: UnknownFact): boolean =>
    fact === 'subnet' && vips.some(({ id }) => id === element);
  const rest = facts.filter((fact) => !networks.some((network) => isAbout(network, fact)));
  const clauses = conditionClausesOf(
    index,
    rest.filter((fact) => needsBetterAnswer(index, fact)),
    rest.filter((fact) => !needsBetterAnswer(index, fact)),
  );
  const { condition, needs } = judge(index);
  // `networks` names the VLANs of VIPs.
  const otherNeeds = { needs: needs.filter(({ fact }) => fact.fact !== 'subnet') };
  return [
    ...networks.map((network) => {
      const sites = joinWithAnd(network.vipSites.map(pictureName));
      return facts.some((fact) => isAbout(network, fact))
        ? starredNote(message(texts.unconfirmed, { sites }))
        : message(texts.network, { sites });
    }),
    ...[describeNeeds(otherNeeds) ?? []].flat(),
    // Two facts can have the same words.
    ...[...new Map(clauses.map((each) => [renderMessage(each, 'en'), each])).values()].map(
      (clause) => starredNote(message(texts.open, { clause })),
    ),
    // A fact that the user must type has no clause, but the verdict words it.
    ...(rest.length > 0 && clauses.length === 0 && condition
      ? [starredNote(message(texts.doubt, { clause: condition }))]
      : []),
  ];
}

/**
 * Whether the verdict holds only with the better answer to `fact`. That is not the assumed answer if
 * the design as drawn has an error, as in “if the import has missed a part”.
 */
function needsBetterAnswer(index: TopologyIndex, fact: UnknownFact): boolean {
  const { likely, condition } = judge(index);
  return (
    likely === 'survives' && sameValue(condition?.data?.['condition'], conditionOf(index, fact))
  );
}
