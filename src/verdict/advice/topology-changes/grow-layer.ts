import type { Draft } from '../../diagnostics/support/draft.ts';
import { hasLoadBalancing } from '../../diagnostics/support/load-balancing.ts';
import { votersOf } from '../../../design/graph/topology-index.ts';
import type { EtcdCluster } from '../../../design/model/topology.ts';
import { copyHostOf } from './copy-host.ts';
import { pairLoadBalancers } from './front.ts';

/** Adds hosts with an etcd member until the cluster has `count` voters. */
export function growEtcd(draft: Draft, { id }: EtcdCluster, count: number): void {
  const voters = () => {
    const cluster = draft.index.clusters.get(id);
    return cluster === undefined ? [] : votersOf(draft.index, cluster);
  };
  for (let left = count - voters().length; left > 0; left -= 1) copyHostOf(draft, voters());
}

/**
 * Adds hosts with a master until there are `count`, each with an etcd member if etcd is stacked.
 * Several masters need something in front of them, so missing load balancers are added too.
 */
export function growMasters(draft: Draft, count: number): void {
  const missing = count - draft.index.controlPlanes.length;
  for (let left = missing; left > 0; left -= 1) copyHostOf(draft, draft.index.controlPlanes);
  if (!hasLoadBalancing(draft.index)) pairLoadBalancers(draft);
}
