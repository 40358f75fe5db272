import { quorumSize } from '../../../design/graph/quorum.ts';
import {
  etcdAccessOf,
  votersOf,
  type TopologyIndex,
} from '../../../design/graph/topology-index.ts';
import { etcdTopologyOf, ownMemberOf } from '../../../design/graph/witness.ts';
import { isUnknown } from '../../../design/model/provenance/unknown-facts.ts';
import type { Component, EtcdCluster } from '../../../design/model/topology.ts';
import type { DiagramWriter } from '../drawing.ts';
import { layerTexts } from '../words.ts';

/** An etcd cluster that shares the frame of the masters. */
export interface EtcdOnMasters {
  readonly cluster: EtcdCluster;
  /** The member on the host of each master. */
  readonly memberOf: ReadonlyMap<Component, Component>;
  /** The members on hosts without a master, such as a witness. */
  readonly others: readonly Component[];
  /** Whether each master uses all members, and not just its own. */
  readonly usesAll: boolean;
}

/** The etcd cluster, if it is the only one, each master runs a member, and all use it in the same way. */
export function etcdOnMastersOf(index: TopologyIndex): EtcdOnMasters | undefined {
  const { controlPlanes, etcdMembers, topology } = index;
  const [cluster, second] = topology.etcdClusters;
  const count = etcdMembers.length;
  if (cluster?.members.length !== count || second !== undefined) return undefined;
  if (new Set(etcdMembers.map(({ host }) => host)).size < count) return undefined;
  const memberOf = new Map<Component, Component>();
  const ways = new Set<'own' | 'all'>();
  for (const master of controlPlanes) {
    const own = ownMemberOf(index, master, cluster);
    const used = etcdAccessOf(index, master)?.members ?? [];
    const usesOwn = used.length === 1 && used[0] === own;
    const usesAll = used.length === count && cluster.placement === 'external';
    if (own === undefined || !(usesOwn || usesAll)) return undefined;
    ways.add(usesOwn ? 'own' : 'all');
    memberOf.set(master, own);
  }
  const owned = new Set(memberOf.values());
  const others = etcdMembers.filter((each) => !owned.has(each));
  // The frame's “needs 3 of 5” would be false if the others had quorum without any master.
  const needsMasters = others.length < quorumSize(votersOf(index, cluster).length);
  return ways.size === 1 && owned.size === controlPlanes.length && needsMasters
    ? { cluster, memberOf, others, usesAll: ways.has('all') }
    : undefined;
}

/** `Masters with etcd`, and all in which the cluster differs from stacked etcd. */
export function nameWithEtcd(
  drawing: DiagramWriter,
  masters: string,
  { cluster, others, usesAll }: EtcdOnMasters,
): string {
  const kind = etcdTopologyOf(drawing.index, cluster);
  const words = kind === 'witness' ? layerTexts.withWitness : layerTexts.withEtcd;
  const name = drawing.translate(words, { masters, count: others.length });
  if (usesAll) return drawing.translate(layerTexts.usesAll, { name });
  if (kind === 'external') return drawing.translate(layerTexts.ownService, { name });
  const isAssumed = kind === 'stacked' && isUnknown(drawing.index.topology, 'etcd-placement');
  return isAssumed ? drawing.translate(layerTexts.assumedLayer, { name }) : name;
}
