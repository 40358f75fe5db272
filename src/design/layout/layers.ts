import type { TopologyIndex } from '../graph/topology-index.ts';
import type { Component, ComponentKind } from '../model/topology.ts';

/**
 * Identifies a layer: a component kind, `etcd:` with a cluster id, or `empty` for hosts without
 * components.
 */
export type LayerKey = Exclude<ComponentKind, 'etcd'> | 'empty' | `etcd:${string}`;

/** The layer of a component: its kind, or `etcd:<cluster id>` for an etcd member. */
export function layerKeyOf(index: TopologyIndex, { id, kind }: Component): LayerKey {
  return kind === 'etcd' ? `etcd:${index.clusterOfMember.get(id)?.id ?? ''}` : kind;
}

/** All layers in the order that a request passes them. */
export function layerOrder({ topology }: TopologyIndex): readonly LayerKey[] {
  return [
    'load-balancer',
    'control-plane',
    ...topology.etcdClusters.map(({ id }): LayerKey => `etcd:${id}`),
    'etcd:',
    'worker',
    'empty',
  ];
}

/**
 * The component that decides a host's row. A host with a master and a load balancer counts as a
 * master.
 */
function mainComponent(components: readonly Component[]): Component | undefined {
  return (['control-plane', 'etcd', 'load-balancer', 'worker'] as const)
    .map((kind) => components.find((each) => each.kind === kind))
    .find((part) => part !== undefined);
}

/** The main role of a host with these components. */
export function mainComponentKind(components: readonly Component[]): ComponentKind | 'empty' {
  return mainComponent(components)?.kind ?? 'empty';
}

/** The row of a host with these components. */
export function layerOfHost(index: TopologyIndex, components: readonly Component[] = []): LayerKey {
  const main = mainComponent(components);
  return main === undefined ? 'empty' : layerKeyOf(index, main);
}
