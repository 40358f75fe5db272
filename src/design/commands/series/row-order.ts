import type { TopologyIndex } from '../../graph/topology-index.ts';
import type { Host } from '../../model/topology.ts';
import { mainComponentKind } from '../../layout/layers.ts';

const layers: readonly ReturnType<typeof mainComponentKind>[] = [
  'load-balancer',
  'control-plane',
  'etcd',
  'worker',
  'empty',
];

/** The sort position of a host: the index of its layer in `layers`. 0 for an endpoint. */
export function layerRank({ hosts, componentsOnHost }: TopologyIndex, id: string): number {
  return hosts.has(id) ? layers.indexOf(mainComponentKind(componentsOnHost.get(id) ?? [])) : 0;
}

/** The hosts as the table lists them: layer by layer. */
export function hostsByLayer(index: TopologyIndex): readonly Host[] {
  return index.topology.hosts.toSorted((a, b) => layerRank(index, a.id) - layerRank(index, b.id));
}
