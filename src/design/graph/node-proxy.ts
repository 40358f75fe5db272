import { installerOf, type BuiltInProxy } from '../model/installer.ts';
import { nodeProxyOf } from '../model/node-proxy.ts';
import type { Worker, NodeProxy } from '../model/topology.ts';
import type { TopologyIndex } from './topology-index.ts';

/**
 * Whether the node of a worker runs the proxy. A node with an API server uses that instead.
 */
export function runsNodeProxy(index: TopologyIndex, { host }: Worker): boolean {
  const there = index.componentsOnHost.get(host) ?? [];
  return (
    nodeProxyOf(index.topology.endpoints) !== undefined &&
    there.every(({ kind }) => kind !== 'control-plane')
  );
}

/** The installer's own proxy, which a proxy on each node then stands for. */
export function builtInProxyOf({ topology }: TopologyIndex): BuiltInProxy | undefined {
  return installerOf(topology.cluster).proxy;
}

/** The proxy as it runs. No setting of the design changes a built-in one, and none asks /readyz. */
export function proxyAsRun(index: TopologyIndex, proxy: NodeProxy): NodeProxy {
  const builtIn = builtInProxyOf(index);
  if (builtIn === undefined) return proxy;
  const { id, kind, name } = proxy;
  return { id, kind, name, software: 'haproxy', port: builtIn.port, healthCheck: 'tcp' };
}

/** The proxies on the nodes whose settings the design chooses. */
export function configuredProxies(index: TopologyIndex): NodeProxy[] {
  return builtInProxyOf(index) === undefined
    ? index.topology.endpoints.filter((each) => each.kind === 'node-proxy')
    : [];
}
