import { backendsOf, type TopologyIndex } from '../graph/topology-index.ts';
import { holderIds } from '../model/schema/endpoint-traits.ts';
import type { Endpoint } from '../model/topology.ts';
import { endpointWidth, shapeGap } from './metrics.ts';
import { boundsOf, type Rect } from './rect.ts';

interface Bar {
  readonly id: string;
  readonly x: number;
  readonly width: number;
}

/**
 * Widens endpoints to bars above the columns that they reach, so that their links fall straight
 * down. Endpoints that reach the same columns share the width side by side.
 * @param columnOf the rectangle of an endpoint, or of the column that a component is in
 */
export function endpointBars(
  index: TopologyIndex,
  columnOf: (id: string) => Rect | undefined,
): ReadonlyMap<string, Pick<Rect, 'x' | 'width'>> {
  const bars = index.topology.endpoints.map((endpoint): Bar => {
    const columns = reachedBy(index, endpoint).flatMap((id) => columnOf(id) ?? []);
    const { x, width } = boundsOf(
      columns.length > 0 ? columns : [columnOf(endpoint.id) ?? nowhere],
    );
    return { id: endpoint.id, x, width };
  });
  const ordered = bars.toSorted((a, b) => a.x - b.x);
  const apart = ordered.every(({ x }, at) => {
    const before = ordered[at - 1];
    return before === undefined || before.x + before.width + shapeGap <= x;
  });
  if (apart) return new Map(bars.map(({ id, x, width }) => [id, { x, width }]));
  const { x, width } = boundsOf(bars.map((bar) => ({ ...bar, y: 0, height: 0 })));
  const share = Math.max(endpointWidth, (width + shapeGap) / bars.length - shapeGap);
  return new Map(bars.map(({ id }, at) => [id, { x: x + at * (share + shapeGap), width: share }]));
}

const nowhere: Rect = { x: 0, y: 0, width: endpointWidth, height: 0 };

function reachedBy(index: TopologyIndex, endpoint: Endpoint): readonly string[] {
  const members = holderIds(endpoint);
  return [...members, ...backendsOf(index, endpoint.id).map(({ component }) => component.id)];
}
