import { memoizeWeak } from '../model/memoize.ts';
import { withoutAssumedValues } from '../model/unknown.ts';
import { indexTopology, type TopologyIndex } from './topology-index.ts';

/**
 * The design with only what somebody has said. Rules and conditions read this one, so an unknown
 * version is not a version to them, and no assumed value can be wrong.
 */
export const statedIndex = memoizeWeak((index: TopologyIndex): TopologyIndex => {
  const topology = withoutAssumedValues(index.topology);
  return topology === index.topology ? index : indexTopology(topology);
});
