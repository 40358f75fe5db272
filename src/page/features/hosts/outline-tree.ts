import type { TopologyIndex } from '../../../design/graph/topology-index.ts';
import { soleComponent } from '../../../design/layout/layout-topology.ts';
import type { Component, FailureDomain, Host } from '../../../design/model/topology.ts';
import type { ElementKind } from '../../platform/react/kind-icon.tsx';
import type { TreeNode } from '../../ui/tree-model.ts';

/** An element as a row of the outline. */
export interface OutlineNode extends TreeNode {
  readonly kind: ElementKind;
  readonly children?: readonly OutlineNode[] | undefined;
}

/** The only component of a host, if it has the name of the host. Both are then one row. */
export function partOfRow(index: TopologyIndex, id: string): Component | undefined {
  const part = soleComponent(index, id);
  return part?.name === index.hosts.get(id)?.name ? part : undefined;
}

/** Id of the row that shows an element. */
export function rowIdOf(index: TopologyIndex, id: string): string {
  const host = index.components.get(id)?.host ?? id;
  return partOfRow(index, host) === undefined ? id : host;
}

/**
 * Builds the tree: failure domains with their contents, hosts with their components, then
 * endpoints, each in document order. Elements with missing or circular references are at the top
 * level.
 */
export function outlineTree(index: TopologyIndex): readonly OutlineNode[] {
  const { failureDomains, hosts, components, endpoints } = index.topology;
  const listed = new Set<string>();
  const ofComponent = ({ id, kind, name }: Component): OutlineNode => ({ id, kind, label: name });
  const ofHost = (host: Host): OutlineNode => {
    const part = partOfRow(index, host.id);
    if (part !== undefined) return { id: host.id, kind: part.kind, label: host.name };
    const running = index.componentsOnHost.get(host.id) ?? [];
    return {
      id: host.id,
      kind: 'host',
      label: host.name,
      ...(running.length > 0 && { children: running.map(ofComponent) }),
    };
  };
  const ofDomain = (domain: FailureDomain): OutlineNode => {
    listed.add(domain.id);
    const inside = (index.domainsIn.get(domain.id) ?? []).filter(({ id }) => !listed.has(id));
    return {
      id: domain.id,
      kind: domain.kind,
      label: domain.name,
      children: [...inside.map(ofDomain), ...(index.hostsIn.get(domain.id) ?? []).map(ofHost)],
    };
  };
  const isFree = (place: string | undefined): boolean =>
    place === undefined || !index.domains.has(place);
  return [
    ...failureDomains.filter(({ parent }) => isFree(parent)).map(ofDomain),
    ...failureDomains.flatMap((domain) => (listed.has(domain.id) ? [] : [ofDomain(domain)])),
    ...hosts.filter(({ failureDomain }) => isFree(failureDomain)).map(ofHost),
    ...components.filter(({ host }) => !index.hosts.has(host)).map(ofComponent),
    ...endpoints.map(({ id, kind, name }): OutlineNode => ({ id, kind, label: name })),
  ];
}

/** Ids of the open nodes: all nodes with children that are not in `closed`. */
export function openNodes(
  nodes: readonly OutlineNode[],
  closed: ReadonlySet<string>,
): ReadonlySet<string> {
  const open = new Set<string>();
  const visit = (node: OutlineNode): void => {
    if (node.children === undefined) return;
    if (!closed.has(node.id)) open.add(node.id);
    node.children.forEach(visit);
  };
  nodes.forEach(visit);
  return open;
}

/** Ids of the parents of an element, innermost first. */
export function parentIdsOf(index: TopologyIndex, id: string): readonly string[] {
  const holders: string[] = [];
  const next = (at: string): string | undefined =>
    index.components.get(at)?.host ??
    index.hosts.get(at)?.failureDomain ??
    index.domains.get(at)?.parent;
  for (let at = next(id); at !== undefined && !holders.includes(at); at = next(at)) {
    holders.push(at);
  }
  return holders;
}
