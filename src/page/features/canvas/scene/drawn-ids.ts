import type { TopologyIndex } from '../../../../design/graph/topology-index.ts';
import type { Layout } from '../../../../design/layout/layout.ts';
import type { LayerLabel } from '../../../../picture/drawn/layer-labels.ts';
import { boundsOf, type Rect } from '../../../../design/layout/rect.ts';
import { parseMembershipId } from '../../../store/membership.ts';

/** The shapes that represent elements: the ends of a link, or the members of a cluster. */
export function shapeIdsOfElements(
  index: TopologyIndex,
  shapes: ReadonlyMap<string, Rect>,
  ids: Iterable<string>,
  stackOf?: Layout['stackOf'],
): ReadonlySet<string> {
  const drawn = new Set<string>();
  const add = (id: string): void => {
    const shape = stackOf?.get(id) ?? id;
    if (shapes.has(shape)) drawn.add(shape);
    for (const member of index.clusters.get(id)?.members ?? []) {
      if (shapes.has(member.component)) drawn.add(member.component);
    }
  };
  for (const id of ids) {
    add(id);
    const link = index.topology.links.find((each) => each.id === id);
    if (link !== undefined) [link.from, link.to].forEach(add);
    const membership = parseMembershipId(id);
    if (membership !== undefined) [membership.endpoint, membership.member].forEach(add);
  }
  return drawn;
}

/** Positions of everything on the canvas, by id. */
export function drawnRects(layout: Layout, labels: readonly LayerLabel[]): Map<string, Rect> {
  const rects = new Map<string, Rect>();
  for (const { id, rect } of layout.shapes.values()) rects.set(id, rect);
  for (const { key, element, rect } of labels) {
    if (element !== undefined && key !== 'region') rects.set(element, rect);
  }
  return rects;
}

/** Bounding box of elements on the canvas. Undefined if none of them is drawn. */
export function boundsOfElements(
  index: TopologyIndex,
  shapes: ReadonlyMap<string, Rect>,
  ids: Iterable<string>,
  stackOf?: Layout['stackOf'],
): Rect | undefined {
  const rects = [...shapeIdsOfElements(index, shapes, ids, stackOf)].flatMap(
    (id) => shapes.get(id) ?? [],
  );
  return rects.length === 0 ? undefined : boundsOf(rects);
}
