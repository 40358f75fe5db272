import { etcdAccessOf, hostOf, type TopologyIndex } from '../../../design/graph/topology-index.ts';
import type { EtcdCluster, EtcdMember } from '../../../design/model/topology.ts';
import type { Draft } from './draft.ts';
import { addPeerHost } from './grow.ts';

/** Nobody renews the certificates of an external cluster, unlike those of a stacked one. */
const certificateDays = 730;

/**
 * Makes a stacked cluster external. Each member on a master moves to a new host in the same
 * location, and the masters are linked to the cluster.
 */
export function separateEtcd(draft: Draft, cluster: EtcdCluster): void {
  const { index } = draft;
  const members = membersOf(index, cluster);
  const masters = index.controlPlanes.filter(
    (master) => etcdAccessOf(index, master)?.cluster === cluster,
  );
  const hosts = new Set(index.controlPlanes.map(({ host }) => host));
  for (const member of members) {
    if (!hosts.has(member.host)) continue;
    const place = hostOf(index, member)?.failureDomain;
    const host = addPeerHost(draft, members, member, place);
    draft.run({ type: 'move-component', component: member.id, target: { host } });
  }
  draft.patch('etcdClusters', cluster.id, {
    placement: 'external',
    certificateDays: cluster.certificateDays ?? certificateDays,
  });
  for (const { id } of masters) draft.run({ type: 'connect', from: id, to: cluster.id });
}

/** The members of a cluster, with learners. */
export function membersOf(index: TopologyIndex, { members }: EtcdCluster): readonly EtcdMember[] {
  const ids = new Set(members.map(({ component }) => component));
  return index.etcdMembers.filter(({ id }) => ids.has(id));
}
