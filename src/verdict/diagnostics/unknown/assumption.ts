import { computeTolerances, computeVerdict } from '../../analysis/compute-verdict.ts';
import { describeState } from '../../analysis/describe.ts';
import { fatalOf, survivedLosses } from '../../analysis/verdict-sentence.ts';
import { toleranceKinds, type Verdict } from '../../analysis/verdict.ts';
import { stopsOf, withoutStops } from '../../conditions/stops.ts';
import type { TopologyIndex } from '../../../design/graph/topology-index.ts';
import { inTurn, localizedTexts, message, type Message } from '../../../design/model/message.ts';
import { listedUnknown, type UnknownFact } from '../../../design/model/unknown.ts';
import { bestCase } from './best-case.ts';
import { questionOf } from './questions.ts';

/** A result that depends on unknown facts. The design as it is has the worse one. */
export interface Dependence {
  /** All of them must be as good as possible for the better result. */
  readonly facts: readonly UnknownFact[];
  /** “FRA-1 and MUC-2 share a subnet” */
  readonly condition: Message;
  /** The design as if the facts were so. Its elements have the same ids. */
  readonly index: TopologyIndex;
}

/** The other answer to the question what a design survives. */
export interface Assumption extends Dependence {
  /** “Survives any one zone, if FRA-1 and MUC-2 share a subnet.” */
  readonly sentence: Message;
  /** “any one zone”. Undefined if it survives no loss. */
  readonly survives: Message | undefined;
  /** “Fails if FRA-1 is lost”, whatever the answers are. The sentence starts with it. */
  readonly fails: Message | undefined;
  readonly verdict: Verdict;
}

const texts = localizedTexts({
  survives: 'Survives {what}, if {condition}.',
  works: 'The API works, if {condition}.',
  anyway: '{one}. {next}',
  both: { en: '{one} and {next}', as: 'conditions' },
});

/** Computes the verdict again as if every unknown fact were as good as it can be. */
export function assumptionOf(index: TopologyIndex): Assumption | undefined {
  const dependence = dependenceOf(index, survival);
  if (dependence === undefined) return undefined;
  const { condition } = dependence;
  const verdict = computeVerdict(dependence.index);
  const survives = survivedLosses(verdict);
  // A sound part that may exist is no answer to a broken part that does.
  const isBroken = stopsOf(index).some(({ assumes }) => assumes === undefined);
  if (survives === undefined && isBroken) return undefined;
  const next =
    survives === undefined
      ? message(texts.works, { condition })
      : message(texts.survives, { what: survives, condition });
  // What is fatal even in the best case depends on no answer, unless that case made it up.
  const fatal = survives && fatalOf(dependence.index, verdict);
  const fails = fatal?.ids.every((id) => index.elements.has(id)) ? fatal.sentence : undefined;
  const sentence = fails === undefined ? next : message(texts.anyway, { one: fails, next });
  return { ...dependence, sentence, survives, fails, verdict };
}

/**
 * The one unknown fact that changes the verdict most, and what the design survives if it is good.
 * The whole assumption, if no fact alone changes anything.
 */
export function mainQuestion(
  index: TopologyIndex,
  assumption: Assumption,
): Pick<Assumption, 'facts' | 'condition' | 'survives'> {
  const { facts } = assumption;
  if (facts.length === 1) return assumption;
  const total = ({ tolerates }: Pick<Verdict, 'tolerates'>): number =>
    toleranceKinds.reduce((sum, kind) => sum + (tolerates[kind]?.tolerated ?? 0), 0);
  let most = total({ tolerates: computeTolerances(index) });
  let best: Pick<Assumption, 'facts' | 'condition' | 'survives'> = assumption;
  for (const fact of facts) {
    const verdict = computeVerdict(ifGood(index, [fact]));
    const condition = questionOf(index, fact)?.condition;
    if (condition === undefined || total(verdict) <= most) continue;
    most = total(verdict);
    best = { facts: [fact], condition, survives: survivedLosses(verdict) };
  }
  return best;
}

/** The state of the API without a failure. If it may work, only the condition for that is certain. */
export function describeIntact(
  index: TopologyIndex,
  { intact }: Verdict,
  assumption: Assumption | undefined,
): Message {
  return intact.api === 'unavailable' && assumption !== undefined
    ? assumption.sentence
    : describeState(index, intact);
}

/**
 * Returns the unknown facts that a result depends on. Undefined if the best case changes nothing.
 * @param resultOf what is compared
 */
export function dependenceOf(
  index: TopologyIndex,
  resultOf: (index: TopologyIndex) => string,
): Dependence | undefined {
  const all = openFacts(index);
  if (all.length === 0) return undefined;
  const best = resultOf(ifGood(index, all));
  if (best === resultOf(index)) return undefined;
  // Only facts that matter are named.
  const facts = all.reduce<readonly UnknownFact[]>((needed, fact) => {
    const others = needed.filter((each) => each !== fact);
    return resultOf(ifGood(index, others)) === best ? others : needed;
  }, all);
  const conditions = facts.flatMap((fact) => questionOf(index, fact)?.condition ?? []);
  if (conditions.length === 0) return undefined;
  return { facts, condition: inTurn(texts.both, conditions), index: ifGood(index, facts) };
}

/** Unknown facts on which the verdict may depend. */
function openFacts(index: TopologyIndex): readonly UnknownFact[] {
  const assumed = new Map<string, UnknownFact>();
  for (const { assumes } of stopsOf(index)) {
    if (assumes !== undefined) assumed.set(`${assumes.fact} ${assumes.element}`, assumes);
  }
  const listed = listedUnknown(index.topology).filter(
    ({ fact }) => fact === 'load-balancers' || fact === 'masters' || fact === 'etcd-placement',
  );
  return [...listed, ...assumed.values()];
}

function ifGood(index: TopologyIndex, facts: readonly UnknownFact[]): TopologyIndex {
  return withoutStops(bestCase(index, facts), ({ assumes }) =>
    facts.some(({ fact, element }) => fact === assumes?.fact && element === assumes.element),
  );
}

/** What a verdict says, to compare two of them. */
function survival(index: TopologyIndex): string {
  const tolerates = computeTolerances(index);
  return toleranceKinds
    .filter((kind) => kind !== 'component')
    .map((kind) => {
      const { tolerated, counterExample } = tolerates[kind] ?? {};
      return `${tolerated} ${counterExample?.length === 0}`;
    })
    .join();
}
