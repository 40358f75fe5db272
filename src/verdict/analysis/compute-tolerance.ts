import { memoizeWeak } from '../../design/model/utils/memoize.ts';
import type { TopologyIndex } from '../../design/graph/topology-index.ts';
import { smallestFatalSet } from './exact/smallest-fatal-set.ts';
import { elementsOfKind, elementsAffectingApi, singleFailureCandidates } from './elements.ts';
import { ScenarioEvaluator } from './evaluate.ts';
import { criticalHostsAfterZoneLoss } from './needed-hosts.ts';
import { failureModelOf, type FailureModel } from './structure/failure-model.ts';
import { toleranceKinds, type Tolerance, type Verdict } from './verdict.ts';

/**
 * Work limit for `Verdict.single`: its entries times the number of elements, because each entry
 * lists the elements that are still up.
 */
const singleWork = 4_000_000;

/**
 * Computes which failures the design survives. Pure, and never throws, however broken the design.
 *
 * `single` has every relevant element if there are fewer than 2,000, otherwise only the first ones,
 * because its size grows with their square. The `up` lists of a verdict omit elements that do not
 * affect the API: workers, and hosts with nothing else on them.
 */
export const computeTolerance = memoizeWeak((index: TopologyIndex): Verdict => {
  const plan = failureModelOf(index);
  const judge = new ScenarioEvaluator(plan, elementsAffectingApi(plan));
  const tolerates = tolerancesOf(judge);
  const withoutZone =
    tolerates.zone?.tolerated === 1 ? criticalHostsAfterZoneLoss(judge) : undefined;
  return {
    ...(withoutZone && { withoutZone }),
    intact: judge.stateAfter([]),
    tolerates,
    single: singleFailureStates(plan, judge),
  };
});

function tolerancesOf(judge: ScenarioEvaluator): Verdict['tolerates'] {
  const tolerances = toleranceKinds.map((kind) => [
    kind,
    toleranceAmong(judge, elementsOfKind(judge.plan, kind)),
  ]);
  return Object.fromEntries(tolerances) as Verdict['tolerates'];
}

/**
 * Returns how many of `elements` may fail together, with the smallest fatal set and its result.
 * Null if `elements` is empty.
 */
export function toleranceAmong(
  judge: ScenarioEvaluator,
  elements: readonly string[],
): Tolerance | null {
  if (elements.length === 0) return null;
  const found = smallestFatalSet(judge.plan, elements);
  const { counterExample } = found;
  const consequence = counterExample === null ? null : judge.stateAfter(counterExample);
  return { ...found, elements: elements.length, consequence };
}

function singleFailureStates(plan: FailureModel, judge: ScenarioEvaluator): Verdict['single'] {
  const elements = singleFailureCandidates(plan);
  const most = Math.max(1, Math.floor(singleWork / Math.max(1, elements.length)));
  return elements.slice(0, most).map((id) => ({ id, state: judge.stateAfter([id]) }));
}
