import { identifierSlug } from '../../format/slug.ts';
import {
  controlPlaneBackendsOf,
  hostOf,
  type TopologyIndex,
} from '../../design/graph/topology-index.ts';
import { canonicalIp } from '../../design/model/network/ip.ts';
import {
  loadBalancerSettings,
  hasProxy,
} from '../../design/model/load-balancing/load-balancer-settings.ts';
import { groupBy } from '../../design/model/utils/group-by.ts';
import type { Component, LoadBalancer } from '../../design/model/topology.ts';
import { findUnknownFact } from '../../design/model/provenance/unknown-facts.ts';
import type { Condition } from './condition.ts';
import { eachLoadBalancer, wholeDesign } from './scopes.ts';
import { partId } from '../../design/model/ids.ts';
import { conflictingListener } from '../../design/graph/listeners.ts';

const proxyPartId = ({ id }: LoadBalancer): string => partId(id, 'proxy');

/**
 * Returns the IDs of a load balancer's inbound paths: its VIP memberships and incoming links.
 * Disabling these models one that no client reaches, but that passes its health check and keeps the
 * VIP. Disabling its proxy or backend links could release the VIP.
 */
export function inboundPathIds(index: TopologyIndex, id: string): string[] {
  const ways = [
    ...(index.vipsOf.get(id) ?? []).map((vip) => partId(vip.id, id)),
    ...index.topology.links.flatMap((link) => (link.to === id ? [link.id] : [])),
  ];
  // Without an endpoint in front, clients connect to the load balancer itself.
  return ways.length > 0 ? ways : [partId(id, 'proxy')];
}

/**
 * Returns the IDs to disable for a load balancer that accepts connections, but fails each request.
 */
export function idsToFailAllRequests(index: TopologyIndex, id: string): string[] {
  // If an endpoint such as a DNS name links to the load balancer, disable the links to its masters.
  // Disabling the inbound link would model a refused connection, after which clients try the next
  // address.
  return index.topology.links.some(({ to }) => to === id)
    ? controlPlaneBackendsOf(index, id).map(({ link }) => link.id)
    : inboundPathIds(index, id);
}

export const terminatesTls: Condition<LoadBalancer> = {
  id: 'lb/l7-mode',
  scope: eachLoadBalancer,
  wrong: (balancer, { index }) =>
    loadBalancerSettings(balancer).mode === 'http' && {
      stops: idsToFailAllRequests(index, balancer.id),
    },
};

/**
 * The file descriptors that a load balancer needs: for each connection, and for everything else.
 */
export const neededOpenFiles = { perConnection: 2, others: 64 } as const;

export const fileLimitTooLow: Condition<LoadBalancer, 'haproxy' | 'nginx'> = {
  id: 'lb/fd-limit',
  scope: eachLoadBalancer,
  wrong: (balancer, { index }) => {
    const { software } = balancer;
    if (software === 'lvs' || software === 'none') return false;
    const { maxConnections: connections, fileLimit: files } = loadBalancerSettings(balancer);
    const needed = neededOpenFiles.perConnection * connections + neededOpenFiles.others;
    if (files >= needed) return false;
    const assumes = findUnknownFact(index.topology, 'file-limit', balancer.id);
    const problem = { says: software, data: { files, needed, connections }, assumes };
    return software === 'nginx'
      ? { ...problem, severity: 'warning' }
      : { ...problem, stops: [proxyPartId(balancer)] };
  },
};

/**
 * Whether the load balancer's port is a fact. False if the import assumed the port or the whole
 * load balancer, so that no rule reports a guess.
 */
export function hasKnownPort({ topology }: TopologyIndex, { id }: LoadBalancer): boolean {
  return (
    (findUnknownFact(topology, 'port', id) ?? findUnknownFact(topology, 'invented', id)) ===
    undefined
  );
}

export const portTaken: Condition<LoadBalancer> = {
  id: 'lb/port-clash',
  scope: eachLoadBalancer,
  wrong: (balancer, { index }) => {
    const { port } = balancer;
    const host = hostOf(index, balancer);
    const listener = conflictingListener(index, balancer, port);
    if (host === undefined || listener === undefined) return false;
    if (!hasProxy(balancer) || !hasKnownPort(index, balancer)) return false;
    const data = { port, host: host.name, listener };
    return { data, on: [balancer, host], stops: [proxyPartId(balancer)] };
  },
};

/**
 * Reports a load balancer that binds to the VIP without `ip_nonlocal_bind`. Only a standby fails to
 * start, because the holder has the address.
 */
export const lacksNonlocalBind: Condition<LoadBalancer> = {
  id: 'lb/vip-bind',
  scope: eachLoadBalancer,
  wrong: (balancer, { index }) => {
    const { bindTo, nonlocalBind } = loadBalancerSettings(balancer);
    const vips = (index.vipsOf.get(balancer.id) ?? []).filter(
      ({ address }) => canonicalIp(address) !== undefined,
    );
    if (bindTo !== 'vip' || nonlocalBind || vips.length === 0) return false;
    const isStandby = vips.some(({ members }) =>
      members.some((id) => {
        const other = index.components.get(id);
        return other?.kind === 'load-balancer' && other.priority > balancer.priority;
      }),
    );
    const assumes = findUnknownFact(index.topology, 'nonlocal-bind', balancer.id);
    return { stops: isStandby ? [proxyPartId(balancer)] : [], assumes };
  },
};

/** The fallback backend server name, for a master whose name has no usable characters. */
export const nameOfServer = 'master';

/**
 * Reports masters whose names give the same backend server name as an earlier master's. Each is
 * reported once, not once per load balancer.
 */
export const duplicateBackendName: Condition<TopologyIndex> = {
  id: 'naming/haproxy-server',
  scope: wholeDesign,
  wrong: (index) => {
    const found = new Map<Component, { balancers: LoadBalancer[]; first: Component }>();
    for (const balancer of index.loadBalancers) {
      const backends = controlPlaneBackendsOf(index, balancer.id).map(({ component }) => component);
      const byServer = groupBy([...new Set(backends)], ({ name }) =>
        identifierSlug(name, nameOfServer).toLowerCase(),
      );
      for (const [first, ...others] of byServer.values()) {
        for (const master of others) {
          const known = found.get(master) ?? { balancers: [], first };
          known.balancers.push(balancer);
          found.set(master, known);
        }
      }
    }
    return Array.from(found, ([master, { balancers, first }]) => {
      const [loadBalancer] = balancers;
      const names = { name: master.name, first: first.name, loadBalancer: loadBalancer! };
      return {
        data: { ...names, server: identifierSlug(master.name, nameOfServer) },
        on: [master, first, loadBalancer!] as const,
        stops: balancers.filter(({ software }) => software === 'haproxy').map(proxyPartId),
      };
    });
  },
};
