import { withDeviceCards } from '../graph/device-cards.ts';
import type { TopologyIndex } from '../graph/topology-index.ts';
import type { FailureDomain } from '../model/topology.ts';
import { tiers } from './arrange.ts';
import { cardWidthOf } from './card-width.ts';
import {
  addComponents,
  onlyRegion,
  outermostFirst,
  tierOf,
  type Layout,
  type Shape,
  type ShapeKind,
} from './layout-topology.ts';
import { domainHeaderHeight, hostHeight } from './metrics.ts';
import { boundsOf, type Rect } from './rect.ts';

/** Width of the column. A phone shows it at about 100 %. */
const columnWidth = 352;
const gap = 8;
const padding = 8;
const endpointHeight = 44;
const emptyHeight = 40;

/** Shapes side by side, which share the width. */
interface Row {
  readonly ids: readonly string[];
  readonly kind: ShapeKind;
  readonly height: number;
}

/**
 * Places all shapes below each other, for screens that are narrower than a design: endpoints, hosts
 * outside all locations, then each location with its hosts. Stored placements do not count.
 */
export function layoutInColumn(design: TopologyIndex): Layout {
  const index = withDeviceCards(design);
  const domains = outermostFirst(index);
  const frameless = onlyRegion(index)?.id;
  const rows = new Map<string | undefined, readonly Row[]>();
  const heights = new Map<string, number>();
  const insets = (id: string | undefined): { readonly top: number; readonly side: number } =>
    id === undefined || id === frameless
      ? { top: 0, side: 0 }
      : { top: domainHeaderHeight, side: padding };
  for (const { id } of domains.toReversed()) {
    const own = rowsIn(index, id, index.domainsIn.get(id) ?? [], heights);
    const inside = own.reduce((sum, { height }) => sum + height + gap, -gap);
    rows.set(id, own);
    heights.set(id, insets(id).top + Math.max(emptyHeight, inside) + insets(id).side);
  }
  const roots = domains.filter(({ parent }) => !index.domains.has(parent ?? ''));
  rows.set(undefined, [
    ...index.topology.endpoints.map(({ id }): Row => ({
      ids: [id],
      kind: 'endpoint',
      height: endpointHeight,
    })),
    ...rowsIn(index, undefined, roots, heights),
  ]);

  const shapes = new Map<string, Shape>();
  const place = (container: string | undefined, area: Rect, depth: number): void => {
    const { top, side } = insets(container);
    const width = area.width - 2 * side;
    let y = area.y + top;
    for (const { ids, kind, height } of rows.get(container) ?? []) {
      const share = (width - (ids.length - 1) * gap) / ids.length;
      ids.forEach((id, at) => {
        const rect = { x: area.x + side + at * (share + gap), y, width: share, height };
        shapes.set(id, { id, kind, parent: container, depth, rect });
      });
      y += height + gap;
    }
  };
  place(undefined, { x: 0, y: 0, width: columnWidth, height: 0 }, 0);
  for (const { id } of domains) {
    const shape = shapes.get(id);
    if (shape !== undefined) place(id, shape.rect, shape.depth + 1);
  }
  for (const id of index.componentsOnHost.keys()) {
    const host = shapes.get(id);
    if (host !== undefined) addComponents(shapes, host, index);
  }
  return {
    shapes,
    bounds: boundsOf(Array.from(shapes.values(), ({ rect }) => rect)),
    isColumn: true,
  };
}

/** The hosts of a container by layer, two in each row, and then the domains in it. */
function rowsIn(
  index: TopologyIndex,
  container: string | undefined,
  domains: readonly FailureDomain[],
  heights: ReadonlyMap<string, number>,
): Row[] {
  const hosts =
    container === undefined
      ? index.topology.hosts.filter(({ failureDomain }) => !index.domains.has(failureDomain ?? ''))
      : (index.hostsIn.get(container) ?? []);
  const componentsOf = (id: string): number => index.componentsOnHost.get(id)?.length ?? 0;
  const most = cardWidthOf(index) > (columnWidth - gap) / 2 - padding ? 1 : 2;
  const rows = tiers.flatMap((tier): Row[] => {
    const ids = hosts.flatMap(({ id }) =>
      tierOf(index.componentsOnHost.get(id) ?? []) === tier ? [id] : [],
    );
    return Array.from({ length: Math.ceil(ids.length / most) }, (_, at): Row => {
      const own = ids.slice(at * most, (at + 1) * most);
      const height = Math.max(...own.map((id) => hostHeight(componentsOf(id))));
      return { ids: own, kind: 'host', height };
    });
  });
  return [
    ...rows,
    ...domains.map(({ id }): Row => ({
      ids: [id],
      kind: 'failure-domain',
      height: heights.get(id) ?? 0,
    })),
  ];
}
