import { computeVerdict } from '../analysis/compute-verdict.ts';
import { toleranceKinds, type Verdict } from '../analysis/verdict.ts';
import { stopsOf, withoutStops } from '../conditions/stops.ts';
import { bestCase, openLayers } from '../unknown/best-case.ts';
import { verdictIfApart } from './placed-apart.ts';
import { conditionOf, guessOf } from '../unknown/questions.ts';
import { allGuesses } from './place-facts.ts';
import { isSketch } from '../../design/graph/sketch.ts';
import type { TopologyIndex } from '../../design/graph/topology-index.ts';
import { inTurn, localizedTexts, type Message } from '../../design/model/message.ts';
import { memoizeWeak } from '../../design/model/memoize.ts';
import { factKey, isAboutCells, type UnknownFact } from '../../design/model/unknown.ts';

/** A result that depends on unknown facts. The design as it is has the worse one. */
export interface Dependence {
  /** All of them must be as good as possible for the better result. */
  readonly facts: readonly UnknownFact[];
  /** “FRA-1 and MUC-2 share a subnet” */
  readonly condition: Message;
  /** The design as if the facts were so. Its elements have the same ids. */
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

/** Leaves out each fact without which the others are enough. */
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

/** The good answer to each fact, then the drawn one to each guess. Several can have one condition. */
export function conditionsOf(
  index: TopologyIndex,
  facts: readonly UnknownFact[],
  guesses: readonly UnknownFact[] = [],
): readonly Message[] {
  const conditions = [
    // The verdict names the first condition, and asks about a list first.
    ...[...guesses.filter(isAboutCells), ...facts].flatMap(
      (fact) => conditionOf(index, fact) ?? [],
    ),
    ...guesses.flatMap((fact) => guessOf(index, fact) ?? []),
  ];
  return [...new Map(conditions.map((each) => [JSON.stringify(each), each])).values()];
}

export function allConditions(conditions: readonly Message[]): Message {
  return inTurn(texts.both, conditions);
}

/** Unknown facts with which the design would survive more if their answer were good. */
export function openFacts(index: TopologyIndex): readonly UnknownFact[] {
  const assumed = stopsOf(index).flatMap(({ assumes }) => assumes ?? []);
  const facts = [...openLayers(index), ...assumed];
  return [...new Map(facts.map((fact) => [factKey(fact), fact])).values()];
}

const casesOf = memoizeWeak<TopologyIndex, Map<string, TopologyIndex>>(() => new Map());

/** The design as if these facts had their good answer. */
export function ifGood(index: TopologyIndex, facts: readonly UnknownFact[]): TopologyIndex {
  if (facts.length === 0) return index;
  const keys = facts.map(factKey).toSorted();
  const cases = casesOf(index);
  let found = cases.get(keys.join());
  if (found === undefined) {
    const isGood = (fact: UnknownFact | undefined): boolean =>
      // A VIP that the good answer adds works, or the answer would not be a good one.
      fact !== undefined &&
      (keys.includes(factKey(fact)) || !index.elements.has(fact.element ?? ''));
    found = withoutStops(bestCase(index, facts), ({ assumes }) => isGood(assumes));
    cases.set(keys.join(), found);
  }
  return found;
}

/** What a design survives, to compare two of them. */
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

/** The better answer, as plain data for a worker. */
export interface BetterCase extends Omit<Dependence, 'index'> {
  readonly verdict: Verdict;
}

/** Null if what the design survives depends on no unknown fact. */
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
