import { computeTolerance } from '../analysis/compute-tolerance.ts';
import { toleranceKinds, type Verdict } from '../analysis/verdict.ts';
import { configFaultsOf, withoutConfigFaults } from '../conditions/stops.ts';
import { bestCase, unknownLayerFacts } from '../unknown/best-case.ts';
import { verdictIfPlacedApart } from './placed-apart.ts';
import { conditionOf, assumedAnswerOf } from '../unknown/questions.ts';
import { allGuessedFacts } from './place-facts.ts';
import { lacksMastersOrEtcd } from '../../design/graph/sketch.ts';
import type { TopologyIndex } from '../../design/graph/topology-index.ts';
import { joinMessagesWith, localizedTexts, type Message } from '../../design/model/message.ts';
import { memoizeWeak } from '../../design/model/utils/memoize.ts';
import {
  factKey,
  isHostListCellFact,
  type UnknownFact,
} from '../../design/model/provenance/unknown-facts.ts';

/**
 * How a result improves if some unknown facts have their favourable answers. The design as drawn
 * gives the worse result.
 */
export interface Dependence {
  /** The facts that must all have their favourable answer for the better result. */
  readonly facts: readonly UnknownFact[];
  /** The favourable answers as a clause: “FRA-1 and MUC-2 share a subnet”. */
  readonly condition: Message;
  /** The design with the favourable answers applied. Its elements keep their IDs. */
  readonly index: TopologyIndex;
}

const texts = localizedTexts({ both: { en: '{one}, and {next}', as: 'conditions' } });

/**
 * Returns the unknown facts that a result depends on. Undefined if the best case changes nothing.
 * @param resultOf what is compared. By default, what the design survives
 */
export function dependenceOnUnknowns(
  index: TopologyIndex,
  resultOf: (index: TopologyIndex) => string = survivalKey,
): Dependence | undefined {
  const all = unknownsThatMayHelp(index);
  if (all.length === 0) return undefined;
  const best = resultOf(withBestAnswers(index, all));
  const facts = minimalFactSubset(all, (some) => resultOf(withBestAnswers(index, some)) === best);
  const conditions = conditionClausesOf(index, facts);
  if (conditions.length === 0) return undefined;
  return {
    facts,
    condition: joinConditionClauses(conditions),
    index: withBestAnswers(index, facts),
  };
}

/** Returns a minimal subset of `all` for which `areEnough` is still true. */
export function minimalFactSubset(
  all: readonly UnknownFact[],
  areEnough: (facts: readonly UnknownFact[]) => boolean,
): readonly UnknownFact[] {
  if (all.length === 0 || areEnough([])) return [];
  return all.reduce((needed, fact) => {
    const others = needed.filter((each) => each !== fact);
    return others.length > 0 && areEnough(others) ? others : needed;
  }, all);
}

/**
 * Returns the clauses for “if …”, without duplicates: the favourable answer to each of `facts`, and
 * the assumed answer to each of `guesses`.
 */
export function conditionClausesOf(
  index: TopologyIndex,
  facts: readonly UnknownFact[],
  guesses: readonly UnknownFact[] = [],
): readonly Message[] {
  const conditions = [
    // Guesses about cells of an imported host list come first, so that the first condition matches
    // the first question that the user is asked.
    ...[...guesses.filter(isHostListCellFact), ...facts].flatMap(
      (fact) => conditionOf(index, fact) ?? [],
    ),
    ...guesses.flatMap((fact) => assumedAnswerOf(index, fact) ?? []),
  ];
  return [...new Map(conditions.map((each) => [JSON.stringify(each), each])).values()];
}

export function joinConditionClauses(conditions: readonly Message[]): Message {
  return joinMessagesWith(texts.both, conditions);
}

/** Returns the unknown facts whose favourable answer could improve the verdict. */
export function unknownsThatMayHelp(index: TopologyIndex): readonly UnknownFact[] {
  const assumed = configFaultsOf(index).flatMap(({ assumes }) => assumes ?? []);
  const facts = [...unknownLayerFacts(index), ...assumed];
  return [...new Map(facts.map((fact) => [factKey(fact), fact])).values()];
}

const bestCaseCacheOf = memoizeWeak<TopologyIndex, Map<string, TopologyIndex>>(() => new Map());

/** Returns the design as it would be with the favourable answer to each of `facts`. Cached. */
export function withBestAnswers(
  index: TopologyIndex,
  facts: readonly UnknownFact[],
): TopologyIndex {
  if (facts.length === 0) return index;
  const keys = facts.map(factKey).toSorted();
  const cases = bestCaseCacheOf(index);
  let found = cases.get(keys.join());
  if (found === undefined) {
    const isGood = (fact: UnknownFact | undefined): boolean =>
      // Also assume the best for elements that a favourable answer adds, such as a new VIP.
      // Otherwise that answer would not help.
      fact !== undefined &&
      (keys.includes(factKey(fact)) || !index.elements.has(fact.element ?? ''));
    found = withoutConfigFaults(bestCase(index, facts), ({ assumes }) => isGood(assumes));
    cases.set(keys.join(), found);
  }
  return found;
}

/** Returns a string that is equal for two designs if they have the same failure tolerances. */
export function survivalKey(index: TopologyIndex): string {
  if (lacksMastersOrEtcd(index)) return 'sketch';
  const { intact, tolerates, single } = computeTolerance(index);
  const tolerated = toleranceKinds.map((kind) =>
    kind === 'component'
      ? single.some(({ id, state }) => index.components.has(id) && state.api === 'unavailable')
      : tolerates[kind]?.tolerated,
  );
  return [intact.api === 'unavailable' || intact.api === 'partial', ...tolerated].join();
}

/**
 * The verdict if the open questions have their favourable answers. Plain data, so that a Web Worker
 * can send it.
 */
export interface BetterCase extends Omit<Dependence, 'index'> {
  readonly verdict: Verdict;
}

/**
 * Returns the best-case verdict with its conditions. Null if the verdict depends on no unknown
 * fact.
 */
export function bestCaseVerdictOf(index: TopologyIndex): BetterCase | null {
  const { facts = [], index: better = index } = dependenceOnUnknowns(index) ?? {};
  const verdict = verdictIfPlacedApart(better);
  const survives = toleranceKinds.some((kind) => (verdict.tolerates[kind]?.tolerated ?? 0) > 0);
  const keys = new Set(facts.map(factKey));
  const guesses = survives ? allGuessedFacts(index).filter((each) => !keys.has(factKey(each))) : [];
  const conditions = conditionClausesOf(index, facts, guesses);
  if (conditions.length === 0) return null;
  return { facts: [...facts, ...guesses], condition: joinConditionClauses(conditions), verdict };
}
