import { unknownKeys } from '../../design/model/parsing/unknown-keys.ts';
import { topologySchema, type Topology } from '../../design/model/topology.ts';
import { sameValue } from '../../design/model/utils/same-value.ts';

/** Parts of a design whose values affect neither the verdict nor any rule. */
const ignoredParts: ReadonlySet<string> = new Set(['layout', 'views', 'scenarios', 'notes']);

const parts = Object.keys(topologySchema.shape).filter((part) => !ignoredParts.has(part));

/**
 * Whether two states of a design are sure to have the same assessment. They may differ only in the
 * positions of shapes, saved scenarios, notes and diagram options. `assessContinuously` checks
 * notes for secrets separately.
 */
export function hasSameAssessment(before: Topology, after: Topology): boolean {
  return (
    parts.every((part) => before[part as keyof Topology] === after[part as keyof Topology]) &&
    sameValue(unknownKeys(before), unknownKeys(after))
  );
}
