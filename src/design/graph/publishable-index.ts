import { publishableDesign } from '../model/secrets/publishable-design.ts';
import { memoizeWeak } from '../model/utils/memoize.ts';
import { indexTopology, type TopologyIndex } from './topology-index.ts';

/** The index of {@link publishableDesign}. Without a secret it is `index`, with its cached results. */
export const publishableIndex = memoizeWeak((index: TopologyIndex): TopologyIndex => {
  const topology = publishableDesign(index.topology);
  return topology === index.topology ? index : indexTopology(topology);
});
