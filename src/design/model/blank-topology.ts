import { emptyTopology, type Topology } from './topology.ts';

/** Returns the empty design that a new drawing starts with. */
export function blankTopology(): Topology {
  return emptyTopology('untitled');
}

/** The name of an imported design whose files do not name the cluster. */
export const unnamedImportName = 'cluster';
