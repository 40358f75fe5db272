import type { TopologyIndex } from '../../design/graph/topology-index.ts';
import type { Demand } from '../../design/model/requirements/survival-goal.ts';
import { elementsAffectingApi, elementsOfKind } from '../analysis/elements.ts';
import { ScenarioEvaluator } from '../analysis/evaluate.ts';
import { failureModelOf } from '../analysis/structure/failure-model.ts';
import { mostHostsToCombine, subsetsOfSize } from '../analysis/tolerance-gap-score.ts';
import { restOfLocation } from './own-losses.ts';

/**
 * A smallest set of hosts and locations that the goal demands and the design does not survive, even
 * if the `accepted` elements never fail. For example, two rooms with the goal “zone and host” also
 * fail without the smaller room and one master. Empty if there is none, and undefined if the design
 * has too many hosts to try.
 */
export function goalBreakerBeside(
  index: TopologyIndex,
  { survive, kind }: Demand,
  accepted: readonly string[],
): readonly string[] | undefined {
  const model = failureModelOf(index);
  const isOpen = (id: string): boolean => !accepted.includes(id);
  const hosts = elementsOfKind(model, 'host').filter(isOpen);
  const zones = elementsOfKind(model, kind).filter(isOpen);
  const most = Math.max(survive.hosts, survive.zones, survive.hostToo ? 2 : 1);
  if (most > 1 && hosts.length > mostHostsToCombine) return undefined;
  const evaluator = new ScenarioEvaluator(model, elementsAffectingApi(model));
  const isFatal = (set: readonly string[]): boolean => {
    evaluator.setFailures(set.flatMap((id) => restOfLocation(index, id, accepted) ?? id));
    evaluator.fn.run();
    return !evaluator.fn.survives;
  };
  for (let size = 1; size <= most; size += 1) {
    const found = [
      ...(size <= survive.hosts ? subsetsOfSize(hosts, size) : []),
      ...(size <= survive.zones ? subsetsOfSize(zones, size) : []),
      ...(size === 2 && survive.hostToo ? zones.flatMap((a) => hosts.map((b) => [a, b])) : []),
    ].find(isFatal);
    if (found !== undefined) return found;
  }
  return [];
}
