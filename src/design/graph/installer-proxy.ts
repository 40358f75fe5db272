import { installerOf, type BuiltInProxy, type FurtherPort } from '../model/installer.ts';
import { isOutsideBalancer } from '../model/schema/endpoint-traits.ts';
import { isImportedDesign } from '../model/unknown.ts';
import { apiEndpointOf, endpointPort } from './endpoint-target.ts';
import type { TopologyIndex } from './topology-index.ts';

/**
 * Whether the nodes use load balancers that forward each port of the masters under its own number.
 * On a master, a load balancer cannot, because the master has these ports.
 */
export function forwardsAllPorts(index: TopologyIndex): boolean {
  const { cluster, endpoints } = index.topology;
  const endpoint = apiEndpointOf(index);
  const masters = new Set(index.controlPlanes.map(({ host }) => host));
  const port =
    endpoint === undefined ? index.loadBalancers[0]?.port : endpointPort(index, endpoint);
  return (
    port === cluster.apiServerPort &&
    endpoints.every(({ kind }) => kind !== 'node-proxy' && kind !== 'kube-vip') &&
    index.loadBalancers.every(({ host }) => !masters.has(host)) &&
    (isOutsideBalancer(endpoint) || index.loadBalancers.length > 0)
  );
}

/**
 * The installer's proxy, if the nodes have it whether it is drawn or not. The files of k0s turn it
 * on where the endpoint cannot serve the nodes. With an external etcd, there are no such files.
 */
export function impliedProxyOf(index: TopologyIndex): BuiltInProxy | undefined {
  const { topology } = index;
  const { proxy } = installerOf(topology.cluster);
  if (proxy === undefined || proxy.isAlways) return proxy;
  const isFromFiles =
    !isImportedDesign(topology) &&
    topology.etcdClusters.every(({ placement }) => placement === 'stacked');
  return isFromFiles && !forwardsAllPorts(index) ? proxy : undefined;
}

/** The further ports that nodes use at the endpoint. With its proxy, k0s uses those of the masters. */
export function portsAtEndpoint(index: TopologyIndex): readonly FurtherPort[] {
  return impliedProxyOf(index)?.isAlways === false ? [] : installerOf(index.topology.cluster).ports;
}

/** The same ports, as `tcp/9345`. */
export function furtherPortNames(index: TopologyIndex): string[] {
  return portsAtEndpoint(index).map(({ port }) => `tcp/${port}`);
}
