import { emptyTopology, type Topology } from './topology.ts';

/** Returns the empty design that a new drawing starts with. */
export function blankTopology(): Topology {
  return emptyTopology('untitled');
}
