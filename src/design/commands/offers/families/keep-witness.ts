import type { TopologyIndex } from '../../../graph/topology-index.ts';
import { isPlainKubeadm } from '../../../model/control-plane/installer.ts';
import { message } from '../../../model/message.ts';
import { clusterMembersOf } from '../../after-edit/sync-etcd-placement.ts';
import { linkMastersToOwnMembers } from '../../layers/witness.ts';
import type { Offer } from '../offer.ts';

const label = { en: 'Keep the etcd-only {count|host|hosts} (external etcd)' };

/**
 * Makes stacked etcd external without moving a member, if each master has a member and a further
 * member has no master. kubeadm creates no such member, but accepts external etcd on the masters.
 */
export function* keepWitnessOffers(index: TopologyIndex): Iterable<Offer> {
  const masterHosts = new Set(index.controlPlanes.map(({ host }) => host));
  if (masterHosts.size === 0 || !isPlainKubeadm(index.topology.cluster)) return;
  for (const cluster of index.topology.etcdClusters) {
    const hosts = new Set(clusterMembersOf(index, cluster).map(({ host }) => host));
    const count = hosts.size - masterHosts.size;
    const isOnAllMasters = index.controlPlanes.every(({ host }) => hosts.has(host));
    if (cluster.placement !== 'stacked' || count < 1 || !isOnAllMasters) continue;
    yield {
      id: `keep-witness:${cluster.id}`,
      label: message(label, { count }),
      onRequest: true,
      edit: (draft) => linkMastersToOwnMembers(draft, cluster),
    };
  }
}
