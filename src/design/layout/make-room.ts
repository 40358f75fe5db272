import { shapeGap } from './metrics.ts';
import { rectsOverlap, type Rect } from './rect.ts';

/** Containers with more siblings than this are not changed, even if shapes overlap. */
const mostSeparated = 1000;

/**
 * Moves overlapping shapes apart, for example after one has grown. Starting at the upper left, each
 * shape keeps its position and pushes later ones away: to the right if they are more to the side
 * than below, otherwise down. Shapes that do not overlap and `fixed` shapes never move.
 */
export function makeRoom(
  rects: ReadonlyMap<string, Rect>,
  fixed: ReadonlySet<string> = new Set(),
): Map<string, Rect> {
  const result = new Map(rects);
  if (rects.size < 2 || rects.size > mostSeparated) return result;
  const ordered = [...rects].sort(
    ([one, a], [two, b]) =>
      Number(fixed.has(two)) - Number(fixed.has(one)) || a.x + a.y - (b.x + b.y) || a.x - b.x,
  );
  const settled: Rect[] = [];
  for (const [id, rect] of ordered) {
    const free = fixed.has(id) ? rect : clearOf(rect, settled);
    settled.push(free);
    if (free !== rect) result.set(id, free);
  }
  return result;
}

/** Terminates, because every push moves the shape past one settled shape, and it never returns. */
function clearOf(rect: Rect, settled: readonly Rect[]): Rect {
  let at = rect;
  for (let other = covering(settled, at); other !== undefined; other = covering(settled, at)) {
    at =
      rect.x - other.x >= rect.y - other.y
        ? { ...at, x: other.x + other.width + shapeGap }
        : { ...at, y: other.y + other.height + shapeGap };
  }
  return at;
}

function covering(settled: readonly Rect[], rect: Rect): Rect | undefined {
  return settled.find((other) => rectsOverlap(rect, other));
}
