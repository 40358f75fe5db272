import type { TopologyIndex } from '../../design/graph/topology-index.ts';
import { regionOfAllZones, unplacedHosts } from '../../design/graph/unplaced.ts';
import { endpointTargetOf } from '../../design/graph/endpoint-target.ts';
import { isSiteKind } from '../../design/model/requirements/survival-goal.ts';
import { hasDevices } from '../../design/model/schema/endpoint-traits.ts';
import { sharedDevicePlaces } from '../conditions/external-balancers.ts';
import { groupBy } from '../../design/model/utils/group-by.ts';
import { memoizeWeak } from '../../design/model/utils/memoize.ts';
import { computeTolerance, toleranceAmong } from '../analysis/compute-tolerance.ts';
import { mostPromised } from '../analysis/decisive-locations.ts';
import { elementsOfKind, elementsAffectingApi } from '../analysis/elements.ts';
import { ScenarioEvaluator } from '../analysis/evaluate.ts';
import { failureModelOf } from '../analysis/structure/failure-model.ts';
import type { Verdict } from '../analysis/verdict.ts';

/**
 * Returns the verdict as if each host or device without a zone or rack had its own. As drawn, it
 * never fails with a zone, which is better than any real placement.
 */
export const verdictIfPlacedApart = memoizeWeak((index: TopologyIndex): Verdict => {
  const verdict = computeTolerance(index);
  const unplaced = unplacedHosts(index);
  if (unplaced.length === 0) return withDevicesApart(index, verdict);
  const plan = failureModelOf(index);
  const judge = new ScenarioEvaluator(plan, elementsAffectingApi(plan));
  const tolerates = { ...verdict.tolerates };
  for (const [kind, group] of groupBy(unplaced, (each) => each.kind)) {
    const apart = group.map(({ whole }) => whole.id).filter((id) => plan.units.matters.has(id));
    const best =
      kind === 'hypervisor'
        ? tolerates[kind]
        : toleranceAmong(judge, [...elementsOfKind(plan, kind), ...new Set(apart)]);
    const most = isSiteKind(kind) ? Infinity : mostPromised(index, kind);
    tolerates[kind] = best && { ...best, tolerated: Math.min(best.tolerated, most) };
  }
  const mayLeaveZones = unplaced.some(({ kind }) => kind !== 'hypervisor');
  if (mayLeaveZones && tolerates.region !== null && regionOfAllZones(index) !== undefined)
    tolerates.region = { ...tolerates.region, tolerated: 0 };
  return withDevicesApart(index, { ...verdict, tolerates });
});

/** Limits the verdict by devices whose location is open: two devices do not survive two racks. */
function withDevicesApart(index: TopologyIndex, verdict: Verdict): Verdict {
  const target = endpointTargetOf(index);
  if (!hasDevices(target) || target.devices.length < 2) return verdict;
  const kind = sharedDevicePlaces(index, target)?.shared[0].kind;
  const tolerance = kind && verdict.tolerates[kind];
  if (kind === undefined || !tolerance) return verdict;
  const tolerated = Math.min(tolerance.tolerated, target.devices.length - 1);
  return { ...verdict, tolerates: { ...verdict.tolerates, [kind]: { ...tolerance, tolerated } } };
}
