import { connectionsOf } from '../graph/connections.ts';
import type { TopologyIndex } from '../graph/topology-index.ts';
import type { LinkLane } from './lanes.ts';
import type { TableLayout } from './layout-table.ts';
import type { Layout, Shape } from './layout.ts';
import type { Rect } from './rect.ts';
import type { TableLink } from './table.ts';

/** A connection from card to card. */
export interface CanvasCardLink extends TableLink {
  readonly id: string;
}

export function cardLinksOf(index: TopologyIndex): CanvasCardLink[] {
  const cardOf = (id: string): string => index.components.get(id)?.host ?? id;
  return connectionsOf(index).map(({ id, kind, from, to, standby }) => ({
    id,
    from: cardOf(from),
    to: cardOf(to),
    kind: kind === 'stores-in' ? 'etcd' : 'request',
    standby,
  }));
}

/**
 * Returns the lane (horizontal segment) of each link. It comes from `table` if both cards are still
 * at their automatic positions, and is computed separately otherwise.
 */
export function routeLinkLanes(
  links: readonly CanvasCardLink[],
  shapes: readonly Shape[],
  table?: TableLayout,
): Layout['lanes'] {
  const rects = new Map(shapes.map(({ id, rect }) => [id, rect]));
  const isAtAutoPosition = (id: string): boolean => {
    const [rect, slot] = [rects.get(id), table?.rects.get(id)];
    return rect?.x === slot?.x && rect?.y === slot?.y;
  };
  return new Map(
    links.flatMap((link) => {
      const { id, from, to } = link;
      const inTable =
        isAtAutoPosition(from) && isAtAutoPosition(to) ? table?.lanes.get(link) : undefined;
      const lane = inTable ?? laneBelowSource(rects.get(from), rects.get(to));
      return lane === undefined ? [] : [[id, lane] as const];
    }),
  );
}

/** Minimum vertical gap between two cards, in pixels, to route a link through it. */
const leastSpace = 24;

function laneBelowSource(source: Rect | undefined, target: Rect | undefined): LinkLane | undefined {
  if (source === undefined || target === undefined) return undefined;
  const bottom = source.y + source.height;
  if (target.y - bottom < leastSpace) return undefined;
  return { y: bottom + leastSpace / 2, offset: 0, falls: false };
}
