import type { TopologyIndex } from '../graph/topology-index.ts';
import type { Shape } from './layout.ts';
import { separateOverlappingRects } from './separate-overlapping-rects.ts';
import type { Position, Rect } from './rect.ts';

/**
 * Moves top-level shapes that have a position in `topology.layout` there, with their contents. If
 * manually and automatically placed shapes then overlap, the less numerous kind is pushed aside.
 * Shapes inside a location are always placed automatically.
 * @param shapes parents first
 */
export function applyManualPositions(
  index: TopologyIndex,
  shapes: readonly Shape[],
  slots: ReadonlyMap<string, Rect>,
): readonly Shape[] {
  const stored = new Map(Object.entries(index.topology.layout));
  const outermost = shapes.filter(({ parent }) => parent === undefined);
  const moved = new Map<string, Rect>();
  for (const { id, kind, rect } of outermost) {
    const place = kind === 'stack' ? undefined : stored.get(id);
    if (place === undefined) continue;
    const width = kind === 'endpoint' ? Math.max(rect.width, place.width ?? 0) : rect.width;
    moved.set(id, { ...rect, x: place.x, y: place.y, width });
  }
  if (moved.size === 0) return shapes;
  const inTable = outermost.filter(({ id }) => !moved.has(id));
  const fixed = new Set(moved.size > inTable.length ? moved.keys() : inTable.map(({ id }) => id));
  const rects = separateOverlappingRects(
    new Map([
      ...inTable.map(({ id, rect }) => [id, rect] as const),
      ...separateOverlappingRects(moved),
    ]),
    fixed,
  );
  const shifts = new Map<string | undefined, Position>();
  return shapes.map((shape) => {
    const { id, parent, rect } = shape;
    const { x = 0, y = 0 } = shifts.get(parent) ?? {};
    const next = rects.get(id) ?? { ...rect, x: rect.x + x, y: rect.y + y };
    shifts.set(id, { x: next.x - rect.x, y: next.y - rect.y });
    const slot = moved.has(id) ? slots.get(id) : undefined;
    return { ...shape, rect: next, ...(slot && { slot }) };
  });
}
