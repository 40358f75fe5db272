import type { Command } from '../../../design/commands/command.ts';
import type { TopologyIndex } from '../../../design/graph/topology-index.ts';
import { isOutsideBalancer } from '../../../design/model/schema/endpoint-traits.ts';
import type { ControlPlane, ForwardsLink, LoadBalancer } from '../../../design/model/topology.ts';

/** The `forwards` links that start at an element, by the id of their target. */
export function forwardsOf(index: TopologyIndex, id: string): ReadonlyMap<string, ForwardsLink> {
  return new Map(
    (index.linksFrom.get(id) ?? []).flatMap((link) =>
      link.kind === 'forwards' ? [[link.to, link] as const] : [],
    ),
  );
}

/**
 * The possible backends of `id`: the masters and, for a cloud or external load balancer or a DNS
 * name, also the load balancers.
 */
export function forwardTargets(
  index: TopologyIndex,
  id: string,
): readonly (LoadBalancer | ControlPlane)[] {
  const endpoint = index.endpoints.get(id);
  return endpoint !== undefined && (isOutsideBalancer(endpoint) || endpoint.kind === 'dns')
    ? [...index.loadBalancers, ...index.controlPlanes]
    : index.controlPlanes;
}

/** Returns the command that adds or removes a `forwards` link. Undefined if nothing changes. */
export function toggleForward(
  index: TopologyIndex,
  from: string,
  to: string,
  on: boolean,
): Command | undefined {
  const link = forwardsOf(index, from).get(to);
  if (on) return link === undefined ? { type: 'connect', from, to } : undefined;
  return link === undefined ? undefined : { type: 'remove', ids: [link.id] };
}

/** Returns the command that adds a component to a VIP or kube-vip endpoint, or removes it. */
export function toggleVipMember(endpoint: string, member: string, on: boolean): Command {
  return on
    ? { type: 'connect', from: member, to: endpoint }
    : { type: 'leave-endpoint', endpoint, member };
}
