import { domainChain, type TopologyIndex } from '../graph/topology-index.ts';
import type { Layout, Shape } from '../layout/layout-topology.ts';

/** Whether the user has locked the position of a shape. */
export function isLocked({ topology }: TopologyIndex, id: string): boolean {
  return Object.hasOwn(topology.layout, id) && topology.layout[id]?.locked === true;
}

/** Returns the selected domains, hosts and endpoints that are not inside another selected shape. */
export function placedShapes(
  index: TopologyIndex,
  layout: Layout,
  selection: Iterable<string>,
): readonly Shape[] {
  const selected = new Set(selection);
  return [...selected].flatMap((id) => {
    const shape = layout.shapes.get(id);
    if (shape === undefined || shape.kind === 'component') return [];
    return domainChain(index, shape.parent).some((domain) => selected.has(domain.id))
      ? []
      : [shape];
  });
}

/** Whether to arrange only the selection: several shapes, or one domain with its contents. */
export function isPartToArrange(index: TopologyIndex, selection: Iterable<string>): boolean {
  const shapes = [...selection].filter(
    (id) => index.hosts.has(id) || index.domains.has(id) || index.endpoints.has(id),
  );
  return shapes.length > 1 || index.domains.has(shapes[0] ?? '');
}
