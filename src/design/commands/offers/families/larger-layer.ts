import { etcdAccessOf, votersOf, type TopologyIndex } from '../../../graph/topology-index.ts';
import { clusterOfOwnMembers } from '../../../graph/witness.ts';
import { localizedTexts, message } from '../../../model/message.ts';
import { ensureLoadBalancing } from '../../layers/front.ts';
import { growMastersTo, growVotersTo } from '../../layers/grow.ts';
import type { Offer } from '../offer.ts';

const texts = localizedTexts({
  masters: 'Expand to {count} masters',
  etcd: 'Expand to {count} etcd members',
});

/**
 * Layer sizes to offer. An even size tolerates no more failures, and more than five is rarely
 * useful.
 */
const sizes = [3, 5];

const nextLayerSize = (now: number): number | undefined =>
  now === 0 ? undefined : sizes.find((size) => size > now);

/** Beside a witness, each master brings a voter, so the voters must reach the next size. */
function nextMasterCount(index: TopologyIndex): number | undefined {
  const { length: masters } = index.controlPlanes;
  const own = clusterOfOwnMembers(index);
  if (own === undefined) return nextLayerSize(masters);
  const { length: voters } = votersOf(index, own);
  const wanted = nextLayerSize(voters);
  return wanted && masters + wanted - voters;
}

/** Expands the masters, or an external etcd, to the next usual size. */
export function* layerGrowthOffers(index: TopologyIndex): Iterable<Offer> {
  const { controlPlanes, topology } = index;
  const masters = nextMasterCount(index);
  const stacked = topology.etcdClusters.filter(({ placement }) => placement === 'stacked');
  if (masters !== undefined && controlPlanes.every((each) => etcdAccessOf(index, each))) {
    yield {
      id: 'more-masters',
      label: message(texts.masters, { count: masters }),
      layer: { change: 'more-masters', of: ['masters', ...stacked.map(({ id }) => id)] },
      onRequest: true,
      edit: (draft) => {
        growMastersTo(draft, masters);
        ensureLoadBalancing(draft);
      },
    };
  }
  for (const cluster of controlPlanes.length === 0 ? [] : topology.etcdClusters) {
    const count = nextLayerSize(votersOf(index, cluster).length);
    if (count === undefined || cluster.placement === 'stacked') continue;
    yield {
      id: `more-etcd:${cluster.id}`,
      label: message(texts.etcd, { count }),
      layer: { change: 'more-etcd', of: [cluster.id] },
      onRequest: true,
      edit: (draft) => growVotersTo(draft, cluster, count),
    };
  }
}
