import type { TopologyIndex } from './topology-index.ts';

/** Whether a host is a master or worker. A master of k0s is a node only if it runs pods. */
export function isNodeHost(index: TopologyIndex, host: string): boolean {
  const areMastersNodes = index.topology.cluster.installer !== 'k0s' || index.workers.length === 0;
  return (index.componentsOnHost.get(host) ?? []).some(
    ({ kind }) => kind === 'worker' || (areMastersNodes && kind === 'control-plane'),
  );
}
