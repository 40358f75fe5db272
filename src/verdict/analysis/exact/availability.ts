import type { TopologyIndex } from '../../../design/graph/topology-index.ts';
import { failureModelOf, type FailureModel } from '../structure/failure-model.ts';
import { minutesPerYear, type ClusterService, type ServiceAvailability } from './analysis.ts';
import { BddManager } from './bdd.ts';
import { Compiler } from './compile.ts';
import { failureEventsOf, type PlannedEvent } from './events.ts';
import { withinBudget } from './node-store.ts';
import { downtimeWithoutRegionOutage } from './own-downtime.ts';
import { computeProbabilities } from './probability.ts';

/** Maximum number of decision diagram nodes for `availabilityOf`, which must return at once. */
const quickBudget = 200_000;

/** Maximum number of events, because operations on decision diagrams recurse once per event. */
export const mostDiagramEvents = 4_000;

/**
 * Computes the exact probability that a service is available. Null if that would take more than a
 * moment. Pure, and never throws.
 */
export function availabilityOf(
  index: TopologyIndex,
  service: ClusterService = 'api-writable',
): ServiceAvailability | null {
  const plan = failureModelOf(index);
  return serviceAvailability(plan, failureEventsOf(plan), service, quickBudget);
}

/** Like {@link availabilityOf}, with a node limit. */
export function serviceAvailability(
  plan: FailureModel,
  events: readonly PlannedEvent[],
  service: ClusterService,
  mostNodes: number,
): ServiceAvailability | null {
  const unavailability = unavailabilityByDiagram(plan, events, service, mostNodes);
  if (unavailability === undefined) return null;
  return {
    service,
    unavailability,
    minutesPerYear: unavailability * minutesPerYear,
    own: downtimeWithoutRegionOutage(plan, events, unavailability),
  };
}

/**
 * Computes the probability that a service is unavailable with a decision diagram. Undefined if it
 * exceeds the budget.
 */
export function unavailabilityByDiagram(
  plan: FailureModel,
  events: readonly PlannedEvent[],
  service: ClusterService,
  mostNodes: number,
): number | undefined {
  if (events.length > mostDiagramEvents) return undefined;
  return withinBudget(() => {
    const bdds = new BddManager(mostNodes);
    const root = new Compiler(bdds, plan, events).failureOf(service);
    return computeProbabilities(bdds, root, events).holds[root];
  });
}
