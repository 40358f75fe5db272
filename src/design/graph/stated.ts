import { memoizeWeak } from '../model/utils/memoize.ts';
import { withoutAssumedValues } from '../model/provenance/unknown-facts.ts';
import { indexTopology, type TopologyIndex } from './topology-index.ts';

/**
 * The index of the design without its assumed values. Rules and conditions use it, so that they
 * never report a value that Quorate only guessed.
 */
export const indexWithoutAssumptions = memoizeWeak((index: TopologyIndex): TopologyIndex => {
  const topology = withoutAssumedValues(index.topology);
  return topology === index.topology ? index : indexTopology(topology);
});
