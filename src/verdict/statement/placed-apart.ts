import type { TopologyIndex } from '../../design/graph/topology-index.ts';
import { regionOfAllZones, unplacedHosts } from '../../design/graph/unplaced.ts';
import { groupBy } from '../../design/model/group-by.ts';
import { memoizeWeak } from '../../design/model/memoize.ts';
import { computeVerdict, toleranceAmong } from '../analysis/compute-verdict.ts';
import { elementsOfKind, elementsAffectingApi } from '../analysis/elements.ts';
import { ScenarioEvaluator } from '../analysis/evaluate.ts';
import { failureModelOf } from '../analysis/structure/failure-model.ts';
import type { Verdict } from '../analysis/verdict.ts';

/**
 * Returns the verdict as if each host without a zone or rack had its own. As drawn, such a host
 * never fails with a zone, which is better than any real placement.
 */
export const verdictIfPlacedApart = memoizeWeak((index: TopologyIndex): Verdict => {
  const verdict = computeVerdict(index);
  const unplaced = unplacedHosts(index).filter(({ kind }) => kind !== 'hypervisor');
  if (unplaced.length === 0) return verdict;
  const plan = failureModelOf(index);
  const judge = new ScenarioEvaluator(plan, elementsAffectingApi(plan));
  const tolerates = { ...verdict.tolerates };
  for (const [kind, group] of groupBy(unplaced, (each) => each.kind)) {
    const apart = group.map(({ whole }) => whole.id).filter((id) => plan.units.matters.has(id));
    tolerates[kind] = toleranceAmong(judge, [...elementsOfKind(plan, kind), ...new Set(apart)]);
  }
  if (tolerates.region !== null && regionOfAllZones(index) !== undefined)
    tolerates.region = { ...tolerates.region, tolerated: 0 };
  return { ...verdict, tolerates };
});
