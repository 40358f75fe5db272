import { computeVerdict } from '../analysis/compute-verdict.ts';
import { toleranceKinds, type Verdict } from '../analysis/verdict.ts';
import { stopsOf, withoutStops } from '../conditions/stops.ts';
import { bestCase, openLayers } from '../unknown/best-case.ts';
import { verdictIfApart } from './placed-apart.ts';
import { conditionOf, guessOf } from '../unknown/questions.ts';
import { allGuesses } from './place-facts.ts';
import { isSketch } from '../../design/graph/sketch.ts';
import type { TopologyIndex } from '../../design/graph/topology-index.ts';
import { joinMessagesWith, localizedTexts, type Message } from '../../design/model/message.ts';
import { memoizeWeak } from '../../design/model/memoize.ts';
import { factKey, isAboutCells, type UnknownFact } from '../../design/model/unknown.ts';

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

const texts = localizedTexts({ both: { en: '{one} and {next}', as: 'conditions' } });

/**
 * Returns the unknown facts that a result depends on. Undefined if the best case changes nothing.
 * @param resultOf what is compared. By default, what the design survives
 */
export function dependenceOf(
  index: TopologyIndex,
  resultOf: (index: TopologyIndex) => string = survivalKey,
): Dependence | undefined {
  const all = openFacts(index);
  if (all.length === 0) return undefined;
  const best = resultOf(ifGood(index, all));
  const facts = neededFacts(all, (some) => resultOf(ifGood(index, some)) === best);
  const conditions = conditionsOf(index, facts);
  if (conditions.length === 0) return undefined;
  return { facts, condition: allConditions(conditions), index: ifGood(index, facts) };
}

/** Returns a minimal subset of `all` for which `areEnough` is still true. */
export function neededFacts(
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
export function conditionsOf(
  index: TopologyIndex,
  facts: readonly UnknownFact[],
  guesses: readonly UnknownFact[] = [],
): readonly Message[] {
  const conditions = [
    // Guesses about cells of an imported host list come first, so that the first condition matches
    // the first question that the user is asked.
    ...[...guesses.filter(isAboutCells), ...facts].flatMap(
      (fact) => conditionOf(index, fact) ?? [],
    ),
    ...guesses.flatMap((fact) => guessOf(index, fact) ?? []),
  ];
  return [...new Map(conditions.map((each) => [JSON.stringify(each), each])).values()];
}

export function allConditions(conditions: readonly Message[]): Message {
  return joinMessagesWith(texts.both, conditions);
}

/** Returns the unknown facts whose favourable answer could improve the verdict. */
export function openFacts(index: TopologyIndex): readonly UnknownFact[] {
  const assumed = stopsOf(index).flatMap(({ assumes }) => assumes ?? []);
  const facts = [...openLayers(index), ...assumed];
  return [...new Map(facts.map((fact) => [factKey(fact), fact])).values()];
}

const bestCaseCacheOf = memoizeWeak<TopologyIndex, Map<string, TopologyIndex>>(() => new Map());

/** Returns the design as it would be with the favourable answer to each of `facts`. Cached. */
export function ifGood(index: TopologyIndex, facts: readonly UnknownFact[]): TopologyIndex {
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
    found = withoutStops(bestCase(index, facts), ({ assumes }) => isGood(assumes));
    cases.set(keys.join(), found);
  }
  return found;
}

/** Returns a string that is equal for two designs if they have the same failure tolerances. */
export function survivalKey(index: TopologyIndex): string {
  if (isSketch(index)) return 'sketch';
  const { intact, tolerates, single } = computeVerdict(index);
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
export function betterCaseOf(index: TopologyIndex): BetterCase | null {
  const { facts = [], index: better = index } = dependenceOf(index) ?? {};
  const verdict = verdictIfApart(better);
  const survives = toleranceKinds.some((kind) => (verdict.tolerates[kind]?.tolerated ?? 0) > 0);
  const keys = new Set(facts.map(factKey));
  const guesses = survives ? allGuesses(index).filter((each) => !keys.has(factKey(each))) : [];
  const conditions = conditionsOf(index, facts, guesses);
  if (conditions.length === 0) return null;
  return { facts: [...facts, ...guesses], condition: allConditions(conditions), verdict };
}
