import { indexTopology, type TopologyIndex } from '../../design/graph/topology-index.ts';
import type { Topology } from '../../design/model/topology.ts';
import { memoizeRecent } from '../../design/model/utils/memoize.ts';

/** Returns the index of a topology. It is built once for all callers. */
export const topologyIndex: (topology: Topology) => TopologyIndex = memoizeRecent(indexTopology);
