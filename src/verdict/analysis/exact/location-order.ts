import type { FailureModel } from '../structure/failure-model.ts';
import { locationsIn } from '../../../design/model/storage.ts';

/**
 * Returns the ids of the domains, hosts and components that the API needs, depth first, each
 * location followed by its contents. Parts that fail together are adjacent, which keeps decision
 * diagrams small. Every id appears once, even if domains form a cycle.
 */
export function inLocationOrder({
  index,
  units,
}: Pick<FailureModel, 'index' | 'units'>): readonly string[] {
  const { topology, domains } = index;
  const { matters } = units;
  const order = new Set<string>();
  const enterHost = (host: string): void => {
    if (!matters.has(host)) return;
    // A storage comes directly before its first host, which keeps the diagram small.
    const storage = index.hosts.get(host)?.storage;
    if (storage !== undefined) order.add(storage);
    order.add(host);
    for (const { id } of index.componentsOnHost.get(host) ?? []) if (matters.has(id)) order.add(id);
  };
  const isRoot = (parent: string | undefined): boolean =>
    parent === undefined || !domains.has(parent);
  const locations = locationsIn(topology);
  const roots = locations.filter(({ parent }) => isRoot(parent));
  // Domains in a cycle have no root, so they come last.
  for (const { id: root } of [...roots, ...locations]) {
    // Not recursive, because a file may nest domains without limit.
    const open = [root];
    for (let id = open.pop(); id !== undefined; id = open.pop()) {
      // Skip the whole subtree of a domain that does not affect the API, such as a rack of workers.
      if (order.has(id) || !matters.has(id)) continue;
      order.add(id);
      for (const host of index.hostsIn.get(id) ?? []) enterHost(host.id);
      const below = index.domainsIn.get(id) ?? [];
      for (let at = below.length - 1; at >= 0; at -= 1) open.push(below[at]!.id);
    }
  }
  for (const { id } of topology.hosts) if (!order.has(id)) enterHost(id);
  for (const { id } of topology.components) if (matters.has(id)) order.add(id);
  return [...order];
}
