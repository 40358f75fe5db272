import { indexTopology } from '../graph/topology-index.ts';
import { toRelative } from '../layout/hit.ts';
import { layoutTopology, type Layout, type Shape } from '../layout/layout-topology.ts';
import { endpointWidth } from '../layout/metrics.ts';
import type { Placement, Topology } from '../model/topology.ts';

/** The placement that keeps a shape as the automatic layout has drawn it. */
export function placementOf(layout: Layout, { kind, parent, rect }: Shape): Placement {
  // Cards fit the longest name, and endpoints what they reach, but only until shapes are placed.
  const keepsWidth = kind === 'host' || (kind === 'endpoint' && rect.width > endpointWidth);
  return { ...toRelative(layout, parent, rect), ...(keepsWidth && { width: rect.width }) };
}

/** Placements that keep every shape of a design where it is, for the first one placed by hand. */
export function currentPlaces(topology: Topology): Record<string, Placement> {
  const layout = layoutTopology(indexTopology(topology));
  return Object.fromEntries(
    Array.from(layout.shapes.values()).flatMap((shape) =>
      shape.kind === 'component' ? [] : [[shape.id, placementOf(layout, shape)]],
    ),
  );
}
