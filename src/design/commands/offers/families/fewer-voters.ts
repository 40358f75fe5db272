import { votersOf, type TopologyIndex } from '../../../graph/topology-index.ts';
import { localizedTexts, message } from '../../../model/message.ts';
import { shrinkLayer } from '../../layers/shrink.ts';
import type { Offer } from '../offer.ts';

const texts = localizedTexts({
  external:
    'Remove one etcd member from {cluster}: {count} members tolerate no more failures than {fewer}',
  stacked:
    'Remove one master and its etcd member: {count} voting members tolerate no more failures than {fewer}',
});

/** Removes a voter if their number is even. */
export function* voterRemovalOffers(index: TopologyIndex): Iterable<Offer> {
  for (const cluster of index.topology.etcdClusters) {
    const voters = votersOf(index, cluster);
    const count = voters.length;
    if (count < 4 || count % 2 !== 0) continue;
    yield {
      id: `fewer-voters:${cluster.id}`,
      label: message(texts[cluster.placement], { cluster: cluster.name, count, fewer: count - 1 }),
      edit: (draft) => shrinkLayer(draft, voters, 1),
    };
  }
}
