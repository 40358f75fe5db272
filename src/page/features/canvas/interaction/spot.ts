import type { TopologyIndex } from '../../../../design/graph/topology-index.ts';
import { hitDomain, hitHost } from '../../../../design/layout/hit.ts';
import type { Layout } from '../../../../design/layout/layout-topology.ts';
import type { Position } from '../../../../design/layout/rect.ts';
import { domainAmong } from './domain-among.ts';
import type { PaletteItem } from '../../../store/session-store.ts';

/** The host and failure domain at a point, which a shape can be dropped into. */
export interface DropSpot {
  readonly host?: string | undefined;
  readonly domain?: string | undefined;
}

/** A dragged shape, with its new location and upper left corner. */
export interface Moved {
  readonly id: string;
  readonly spot: DropSpot;
  readonly corner: Position;
}

/** Id of the shape to highlight as the target. Also identifies the spot. */
export function spotTarget(spot: DropSpot): string | undefined {
  return spot.host ?? spot.domain;
}

/**
 * Where a palette entry would go: components onto hosts, endpoints outside everything. A host that
 * already has a component of this kind is skipped, because the ports would conflict. The component
 * gets a new host next to it.
 */
export function spotForItem(
  index: TopologyIndex,
  layout: Layout,
  item: PaletteItem,
  point: Position,
): DropSpot {
  if (item.make === 'endpoint') return {};
  const domain = hitDomain(layout, point);
  const host = item.make === 'component' ? hitHost(layout, point) : undefined;
  if (host === undefined || item.make !== 'component') return { domain };
  const there = index.componentsOnHost.get(host) ?? [];
  return there.some(({ kind }) => kind === item.kind) ? { domain } : { host, domain };
}

/** Where a dragged shape would go. Shapes in `moving` are dragged too and cannot be the target. */
export function spotForShape(
  index: TopologyIndex,
  layout: Layout,
  id: string,
  point: Position,
  moving: ReadonlySet<string> = new Set([id]),
): DropSpot {
  if (index.endpoints.has(id)) return {};
  const host = index.components.has(id) ? hitHost(layout, point, moving) : undefined;
  const domain = hitDomain(layout, point, moving);
  return layout.isTable && index.domains.has(id)
    ? { domain: domainAmong(index, layout, id, domain, point) }
    : { host, domain };
}
