import type { TopologyIndex } from '../../../../design/graph/topology-index.ts';
import type { Layout } from '../../../../design/layout/layout-topology.ts';
import type { Position } from '../../../../design/layout/rect.ts';
import { type Moved, spotForShape, type DropSpot } from './spot.ts';

/**
 * Finds the new positions of shapes that are dragged together. The pointer decides for the shape
 * that it holds. If that one moves to another location, the others follow. Otherwise each stays in
 * its own location.
 */
export function movedShapes(
  index: TopologyIndex,
  layout: Layout,
  held: string,
  corners: ReadonlyMap<string, Position>,
  pointer: Position,
): Moved[] {
  const spot = spotForShape(index, layout, held, pointer, new Set(corners.keys()));
  const home = homeOf(index, held);
  const follow = index.components.has(held) ? spot.host !== home.host : spot.domain !== home.domain;
  return Array.from(corners, ([id, corner]): Moved => {
    if (id === held) return { id, corner, spot };
    return { id, corner, spot: follow ? spotBeside(index, id, spot) : homeOf(index, id) };
  });
}

/** The current location of a shape. */
function homeOf(index: TopologyIndex, id: string): DropSpot {
  const host = index.components.get(id)?.host;
  if (host !== undefined) return { host, domain: index.hosts.get(host)?.failureDomain };
  return { domain: index.hosts.get(id)?.failureDomain ?? index.domains.get(id)?.parent };
}

/** The part of a position that can contain a shape. */
function spotBeside(index: TopologyIndex, id: string, { host, domain }: DropSpot): DropSpot {
  if (index.endpoints.has(id)) return {};
  return index.components.has(id) ? { host, domain } : { domain };
}
