import type { TopologyIndex } from '../../design/graph/topology-index.ts';
import type { Condition, Violation } from './condition.ts';

/** A problem with `about`, the element ID that waivers are matched against. */
interface WaivableViolation<TextId extends string> extends Violation<TextId> {
  readonly about: string;
}

/** Runs a condition on each element of its scope, and collects the problems. */
export function violationsOf<Element, TextId extends string>(
  { scope, wrong }: Condition<Element, TextId>,
  index: TopologyIndex,
): WaivableViolation<TextId>[] {
  return scope.each(index).flatMap((element) => {
    const found = wrong(element, { index });
    if (found === undefined || found === false) return [];
    return [found]
      .flat()
      .map((each) => ({ ...each, about: (each.on?.[0] ?? scope.of(element)).id }));
  });
}
