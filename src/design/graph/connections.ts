import type { Component, Endpoint } from '../model/topology.ts';
import { storedLinkId } from './device-cards.ts';
import { etcdMemberIdsOfLink, vipMembers, type TopologyIndex } from './topology-index.ts';

/** One hop of a request, from an endpoint or component to the next component. */
export interface Connection {
  readonly id: string;
  /**
   * The id of the link or VIP membership behind this connection. One link to an etcd cluster gives
   * a connection to each member.
   */
  readonly element: string;
  /** `vrrp` and `kube-vip` lead from an endpoint to a component that can hold its address. */
  readonly kind: 'forwards' | 'stores-in' | 'vrrp' | 'kube-vip';
  readonly from: string;
  readonly to: string;
  readonly standby: boolean;
}

export function connectionsOf(index: TopologyIndex): Connection[] {
  const { links, endpoints } = index.topology;
  const hostOf = (id: string): string => index.components.get(id)?.host ?? id;
  return [
    ...links.flatMap((link): Connection[] => {
      const { id, kind, from, to } = link;
      const standby = kind === 'forwards' && link.mode === 'standby';
      const base = { element: storedLinkId(id), kind, from, standby };
      if (kind === 'forwards' || !index.clusters.has(to)) return [{ ...base, id, to }];
      return etcdMemberIdsOfLink(index, link)
        .filter((member) => hostOf(member) !== hostOf(from))
        .map((member) => ({ ...base, id: `${id} ${member}`, to: member }));
    }),
    ...endpoints.flatMap((endpoint) =>
      vipCandidateComponents(index, endpoint).map(({ id: to }, turn): Connection => {
        const id = membershipId(endpoint.id, to);
        const kind = endpoint.kind === 'vip' ? 'vrrp' : 'kube-vip';
        // The first member holds the VIP, and the others are standbys.
        return { id, element: id, kind, from: endpoint.id, to, standby: turn > 0 };
      }),
    ),
  ];
}

/**
 * The components that can hold the VIP of an endpoint, starting with the one that normally holds
 * it.
 */
export function vipCandidateComponents(
  index: TopologyIndex,
  endpoint: Endpoint,
): readonly Component[] {
  if (endpoint.kind === 'vip') return vipMembers(index, endpoint);
  if (endpoint.kind !== 'kube-vip') return [];
  return endpoint.members.flatMap((id) => index.components.get(id) ?? []);
}

/**
 * Returns a synthetic id for a member of a VIP or kube-vip endpoint. The canvas draws, selects and
 * deletes a membership like a link, but it has no id in the design. Ids of a design never contain
 * `:`.
 */
export function membershipId(endpoint: string, member: string): string {
  return `member:${endpoint}:${member}`;
}
