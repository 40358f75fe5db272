import { diffTopologies } from '../design/diff/diff-topologies.ts';
import { hasHolders } from '../design/model/schema/endpoint-traits.ts';
import type { Topology } from '../design/model/topology.ts';

/** Whether two designs differ in more than the order of members. */
export function designsDiffer(a: Topology, b: Topology): boolean {
  const { elements, settings } = diffTopologies(inOrder(a), inOrder(b));
  return elements.length + settings.length > 0;
}

function inOrder(topology: Topology): Topology {
  return {
    ...topology,
    etcdClusters: topology.etcdClusters.map((cluster) => ({
      ...cluster,
      members: cluster.members.toSorted((a, b) => (a.component < b.component ? -1 : 1)),
    })),
    endpoints: topology.endpoints.map((endpoint) =>
      hasHolders(endpoint) ? { ...endpoint, members: endpoint.members.toSorted() } : endpoint,
    ),
  };
}

/**
 * Sorts the elements of a design as another design has them. Files list hosts in this order, and
 * another order alone is no reason to install them.
 */
export function inOrderOf(model: Topology, design: Topology): Topology {
  const ids = [...model.hosts, ...model.components, ...model.links].map(({ id }) => id);
  const ranks = new Map(ids.map((id, at) => [id, at]));
  const sorted = <T extends { readonly id: string }>(elements: readonly T[]): T[] =>
    elements.toSorted((a, b) => (ranks.get(a.id) ?? -1) - (ranks.get(b.id) ?? -1));
  const { hosts, components, links } = design;
  return { ...design, hosts: sorted(hosts), components: sorted(components), links: sorted(links) };
}
