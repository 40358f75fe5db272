import { hostsWithoutMember } from '../../../../design/commands/layers/missing-parts.ts';
import { indexTopology, type TopologyIndex } from '../../../../design/graph/topology-index.ts';
import type { Layout } from '../../../../design/layout/layout-topology.ts';
import type { Component } from '../../../../design/model/topology.ts';

/** With more hosts, a placeholder on each would say nothing that the next step does not. */
const most = 9;

/** Where etcd members are missing: the distance from the top of each host. */
export type MissingMembers = ReadonlyMap<string, number>;

const none: MissingMembers = new Map();

/** Lays out a design with room on its hosts for the etcd members that their masters lack. */
export function layoutWithMissing(
  index: TopologyIndex,
  layoutOf: (index: TopologyIndex) => Layout,
): { readonly layout: Layout; readonly missing: MissingMembers } {
  const hosts = hostsWithoutMember(index);
  if (hosts.length === 0 || hosts.length > most) return { layout: layoutOf(index), missing: none };
  const { topology } = index;
  const members = hosts.map((host): Component => ({
    id: `missing ${host}`,
    kind: 'etcd',
    host,
    name: '',
  }));
  const layout = layoutOf(
    indexTopology({ ...topology, components: [...topology.components, ...members] }),
  );
  const shapes = new Map(layout.shapes);
  const missing = new Map<string, number>();
  for (const { id, host } of members) {
    const top = (shapes.get(id)?.rect.y ?? 0) - (shapes.get(host)?.rect.y ?? 0);
    missing.set(host, top);
    shapes.delete(id);
  }
  return { layout: { ...layout, shapes }, missing };
}
