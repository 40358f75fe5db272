import { nodeProxyOf } from '../model/node-proxy.ts';
import type { Worker } from '../model/topology.ts';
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
