import { allHostsInDomain } from '../../../design/graph/topology-index.ts';
import { regionOfAllZones } from '../../../design/graph/unplaced.ts';
import { elementsOfKind } from '../elements.ts';
import type { FailureModel } from '../structure/failure-model.ts';
import { minutesPerYear, type OwnDowntime } from './analysis.ts';
import type { PlannedEvent } from './events.ts';
import { isAvailabilityMeasured } from './figures.ts';
import { StructureFunction } from '../structure/structure-function.ts';

/**
 * Returns the downtime without outages of the region that contains the whole cluster.
 * `unavailability` includes them.
 */
export function downtimeWithoutRegionOutage(
  plan: FailureModel,
  events: readonly PlannedEvent[],
  unavailability: number,
): OwnDowntime {
  const id = regionOfAllApiHosts(plan);
  const region = events.find((event) => event.id === id)?.unavailability ?? 0;
  // Solves `unavailability = region + (1 - region) * own`, because every service is down while the
  // region is.
  const own = region === 1 ? 0 : Math.max(0, (unavailability - region) / (1 - region));
  const { topology } = plan.index;
  return {
    unavailability: own,
    minutesPerYear: own * minutesPerYear,
    region: id ?? null,
    regionMinutesPerYear: region * minutesPerYear,
    countsPartial: canFailPartially(plan, events),
    isMeasured: events.every(
      (event) =>
        event.overridden || event.id === id || isAvailabilityMeasured(topology, event.figure),
    ),
  };
}

function canFailPartially({ structure }: FailureModel, events: readonly PlannedEvent[]): boolean {
  const fn = new StructureFunction(structure);
  return events.some(({ kills }) => {
    fn.fail(kills);
    fn.run();
    fn.repair(kills);
    return fn.serves && !fn.survives;
  });
}

/** The region that holds every host that the API needs. */
export function regionOfAllApiHosts(plan: FailureModel): string | undefined {
  const [region, another] = elementsOfKind(plan, 'region');
  if (region === undefined || another !== undefined) return undefined;
  if (regionOfAllZones(plan.index) !== undefined) return region;
  const inside = new Set(allHostsInDomain(plan.index, region).map(({ id }) => id));
  return elementsOfKind(plan, 'host').every((id) => inside.has(id)) ? region : undefined;
}
