import { elementsOfKind, elementsAffectingApi } from './elements.ts';
import { ScenarioEvaluator } from './evaluate.ts';
import { failureModelOf } from './structure/failure-model.ts';
import type { TopologyIndex } from '../../design/graph/topology-index.ts';
import { hostsLackingLocation } from '../../design/graph/unplaced.ts';
import type { Demand } from '../../design/model/requirements/survival-goal.ts';

/** Maximum number of hosts, without workers, for which all combinations of failures are tried. */
export const mostHostsToCombine = 40;
/** The score of a design that is down without any failure. It exceeds every other score. */
const always = 1e9;

/**
 * Scores how far a design is from surviving the demanded failures: 0 if it does, undefined if it
 * has too many hosts. The score counts the minimal fatal sets. Smaller sets weigh more, so that
 * each useful change lowers it.
 */
export function toleranceGapScore(
  { survive, kind }: Demand,
  index: TopologyIndex,
): number | undefined {
  const plan = failureModelOf(index);
  const hosts = elementsOfKind(plan, 'host');
  const zones = elementsOfKind(plan, kind);
  if (hosts.length > mostHostsToCombine) return undefined;
  const judge = new ScenarioEvaluator(plan, elementsAffectingApi(plan));
  const isFatal = (failed: readonly string[]): boolean => {
    judge.setFailures(failed);
    judge.fn.run();
    return !judge.fn.survives;
  };
  if (isFatal([])) return always;
  const fatal: (readonly string[])[] = [];
  const countNewFatal = (sets: readonly (readonly string[])[]): number => {
    const found = sets.filter(
      (set) => !fatal.some((smaller) => smaller.every((id) => set.includes(id))) && isFatal(set),
    );
    fatal.push(...found);
    return found.length;
  };
  // Add a penalty if a zone failure must be survived, but the design has no zones to check.
  let missing = zones.length === 0 && survive.zones > 0 ? 1e3 : 0;
  if (survive.zones > 0) missing += hostsLackingLocation(index, kind).length;
  for (let size = 1; size <= Math.max(survive.hosts, survive.zones); size += 1) {
    const weight = 100 ** (3 - size);
    if (size <= survive.zones) missing += weight * countNewFatal(subsetsOfSize(zones, size));
    if (size <= survive.hosts) missing += weight * countNewFatal(subsetsOfSize(hosts, size));
  }
  if (survive.hostToo)
    missing += countNewFatal(zones.flatMap((zone) => hosts.map((id) => [zone, id])));
  return missing;
}

export function subsetsOfSize(
  ids: readonly string[],
  size: number,
): readonly (readonly string[])[] {
  if (size === 0) return [[]];
  return ids.flatMap((id, at) =>
    subsetsOfSize(ids.slice(at + 1), size - 1).map((rest) => [id, ...rest]),
  );
}
