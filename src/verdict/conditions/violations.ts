import type { TopologyIndex } from '../../design/graph/topology-index.ts';
import { clusterSettings, type Condition, type Violation } from './condition.ts';

/** A problem with `about`, the element ID that waivers are matched against. */
export interface WaivableViolation extends Violation {
  readonly about: string;
}

/**
 * Returns a function that runs `condition` on each element from `elementsOf`, and collects the
 * problems.
 */
export function violationFinder<Element extends object>(
  elementsOf: (index: TopologyIndex) => readonly Element[],
  condition: Condition<Element, string>,
): (index: TopologyIndex) => readonly WaivableViolation[] {
  return (index) =>
    elementsOf(index).flatMap((element) => {
      const wrong = condition(element, { index });
      if (wrong === undefined || wrong === false) return [];
      const { id } = 'id' in element ? (element as { id: string }) : clusterSettings;
      return [wrong].flat().map((each) => ({ ...each, about: each.on?.[0].id ?? id }));
    });
}
