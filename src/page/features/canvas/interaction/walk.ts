import type { Layout } from '../../../../design/layout/layout.ts';
import { cardIcon } from '../../../../design/layout/metrics.ts';
import type { Rect } from '../../../../design/layout/rect.ts';

export type Direction = 'left' | 'right' | 'up' | 'down';

/** Weight of the sideways distance, compared to the distance ahead. */
const sidewaysWeight = 3;

/** Height of the strip at the top of a container that represents it in arrow key navigation. */
const headHeight = 10;

/**
 * Returns the nearest shape in the direction of an arrow key. A container counts only with its
 * upper edge, so Down enters it, Up leaves it, and Left and Right pass it. A component that shares
 * the card of its host does not count.
 */
export function nextShape(
  layout: Layout,
  rects: ReadonlyMap<string, Rect>,
  from: string,
  direction: Direction,
): string | undefined {
  const start = rects.get(from);
  if (start === undefined) return undefined;
  const here = navigationRect(layout, from, start);
  let best: { id: string; far: number } | undefined;
  for (const [id, rect] of rects) {
    const isPart = layout.shapes.get(id)?.kind === 'component' && rect.width === cardIcon.size;
    if (id === from || isPart) continue;
    const far = distanceTowards(here, navigationRect(layout, id, rect), direction);
    if (far !== undefined && (best === undefined || far < best.far)) best = { id, far };
  }
  return best?.id;
}

function navigationRect(layout: Layout, id: string, rect: Rect): Rect {
  const kind = layout.shapes.get(id)?.kind;
  const isContainer = kind === 'host' || kind === 'failure-domain';
  return isContainer ? { ...rect, height: headHeight } : rect;
}

/** Distance to a shape. Undefined if it is not in that direction. */
function distanceTowards(from: Rect, to: Rect, direction: Direction): number | undefined {
  const right = to.x - (from.x + from.width);
  const left = from.x - (to.x + to.width);
  const down = to.y - (from.y + from.height);
  const up = from.y - (to.y + to.height);
  const ahead = { left, right, up, down }[direction];
  if (ahead < -1) return undefined;
  const sideways =
    direction === 'left' || direction === 'right' ? Math.max(up, down) : Math.max(left, right);
  // On a tie, prefer the most closely aligned shape, so that Down stays in its column.
  const offset = direction === 'left' || direction === 'right' ? to.y - from.y : to.x - from.x;
  return ahead + sidewaysWeight * Math.max(0, sideways) + Math.abs(offset) / 1000;
}
