import { backendsOf, type TopologyIndex } from '../../graph/topology-index.ts';
import { clusterOfOwnMembers, ownMemberOf } from '../../graph/witness.ts';
import { hasHolders } from '../../model/schema/endpoint-traits.ts';
import type { LoadBalancer, Endpoint } from '../../model/topology.ts';
import { DesignDraft } from '../draft.ts';
import { mastersWithoutEtcd } from '../after-edit/sync-etcd-placement.ts';
import { addComponentToHost } from './grow.ts';

/** This file adds the missing etcd members and links without which the API cannot work. */

/**
 * Returns the hosts of the masters that need their own etcd member and have none. Empty if the
 * masters can use external etcd on other hosts.
 */
export function masterHostsWithoutEtcd(index: TopologyIndex): readonly string[] {
  const own = clusterOfOwnMembers(index);
  if (own !== undefined) {
    const bare = index.controlPlanes.filter((master) => !ownMemberOf(index, master, own));
    return [...new Set(bare.map(({ host }) => host))];
  }
  const isStacked = index.topology.etcdClusters.every(({ placement }) => placement === 'stacked');
  return isStacked ? [...new Set(mastersWithoutEtcd(index).map(({ host }) => host))] : [];
}

/** Gives each master that reaches no etcd a member on its host, or a link to the external cluster. */
export function giveMastersEtcd(draft: DesignDraft): void {
  for (const host of masterHostsWithoutEtcd(draft.index)) addComponentToHost(draft, host, 'etcd');
  const external = draft.index.topology.etcdClusters.find(
    ({ placement, members }) => placement === 'external' && members.length > 0,
  );
  if (external === undefined) return;
  const own = clusterOfOwnMembers(draft.index);
  for (const master of mastersWithoutEtcd(draft.index)) {
    const target = (own && ownMemberOf(draft.index, master, own)) ?? external;
    draft.run({ type: 'connect', from: master.id, to: target.id });
  }
}

/** Links the load balancers and endpoints that forward nowhere. */
export function addMissingLinks(draft: DesignDraft): void {
  const { index } = draft;
  for (const front of [...index.loadBalancers, ...index.topology.endpoints]) {
    if (hasTargets(index, front)) continue;
    for (const { id } of defaultBackendsFor(index, front))
      draft.run({ type: 'connect', from: front.id, to: id });
  }
}

function hasTargets(index: TopologyIndex, front: LoadBalancer | Endpoint): boolean {
  return hasHolders(front) ? front.members.length > 0 : backendsOf(index, front.id).length > 0;
}

function defaultBackendsFor(
  { loadBalancers, controlPlanes }: TopologyIndex,
  { kind }: LoadBalancer | Endpoint,
): readonly { readonly id: string }[] {
  switch (kind) {
    case 'vip':
      return loadBalancers;
    case 'load-balancer':
    case 'kube-vip':
    case 'node-proxy':
      return controlPlanes;
    case 'direct':
      return controlPlanes.slice(0, 1);
    case 'cloud-lb':
    case 'external-lb':
    case 'dns':
      return loadBalancers.length > 0 ? loadBalancers : controlPlanes;
  }
}
