import { topologySchema, type Topology } from '../../design/model/topology.ts';

/** Parts of a design that affect neither the verdict nor any rule. */
const beside: ReadonlySet<string> = new Set(['layout', 'views', 'scenarios']);

const parts = Object.keys(topologySchema.shape).filter((part) => !beside.has(part));

/**
 * Whether two states of a design are sure to have the same assessment. They may differ only in the
 * positions of shapes, saved scenarios and diagram options.
 */
export function hasSameAssessment(before: Topology, after: Topology): boolean {
  return parts.every((part) => before[part as keyof Topology] === after[part as keyof Topology]);
}
