import { shapeGap } from './metrics.ts';
import { rectsOverlap, type Rect } from './rect.ts';

/** Maximum number of shapes whose overlaps are resolved. With more, they stay where they are. */
const mostSeparated = 1000;

/**
 * Moves overlapping shapes apart, for example after one has grown. Starting at the upper left, each
 * shape keeps its position and pushes later ones away: to the right if they are more to the side
 * than below, otherwise down. Shapes that do not overlap and `fixed` shapes never move.
 */
export function separateOverlappingRects(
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
    const free = fixed.has(id) ? rect : pushClearOf(rect, settled);
    settled.push(free);
    if (free !== rect) result.set(id, free);
  }
  return result;
}

/**
 * Pushes `rect` right or down until it overlaps none of `settled`. The loop ends because each push
 * passes one shape permanently.
 */
function pushClearOf(rect: Rect, settled: readonly Rect[]): Rect {
  let at = rect;
  for (
    let other = findOverlap(settled, at);
    other !== undefined;
    other = findOverlap(settled, at)
  ) {
    at =
      rect.x - other.x >= rect.y - other.y
        ? { ...at, x: other.x + other.width + shapeGap }
        : { ...at, y: other.y + other.height + shapeGap };
  }
  return at;
}

function findOverlap(settled: readonly Rect[], rect: Rect): Rect | undefined {
  return settled.find((other) => rectsOverlap(rect, other));
}
