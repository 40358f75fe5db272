import { limits, type Topology } from './topology.ts';

/** The same design under another name, which is cut if it is too long. */
export function withDesignName(topology: Topology, name: string): Topology {
  return { ...topology, metadata: { ...topology.metadata, name: name.slice(0, limits.name) } };
}
