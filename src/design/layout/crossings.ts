import type { TopologyIndex } from '../graph/topology-index.ts';
import { cardLinks } from './card-links.ts';
import type { Layout } from './layout-topology.ts';
import type { Rect } from './rect.ts';

interface Line {
  readonly x1: number;
  readonly y1: number;
  readonly x2: number;
  readonly y2: number;
}

/** Counts the pairs of links that cross, as straight lines between the facing edges of cards. */
export function countCrossings(index: TopologyIndex, layout: Layout): number {
  const lines = cardLinks(index).flatMap(([from, to]): Line[] => {
    const [a, b] = [from, to].map((id) => layout.shapes.get(id)?.rect);
    return a === undefined || b === undefined ? [] : [lineBetween(a, b)];
  });
  lines.sort((a, b) => left(a) - left(b));
  let count = 0;
  for (const [at, line] of lines.entries()) {
    const end = Math.max(line.x1, line.x2);
    for (let next = at + 1; next < lines.length; next += 1) {
      const other = lines[next];
      // Lines are sorted by their left ends, so all later ones start beyond this line.
      if (other === undefined || left(other) > end) break;
      if (cross(line, other)) count += 1;
    }
  }
  return count;
}

function left({ x1, x2 }: Line): number {
  return Math.min(x1, x2);
}

function lineBetween(a: Rect, b: Rect): Line {
  const [x1, x2] = [a.x + a.width / 2, b.x + b.width / 2];
  return a.y < b.y
    ? { x1, y1: a.y + a.height, x2, y2: b.y }
    : { x1, y1: a.y, x2, y2: b.y + b.height };
}

function cross(a: Line, b: Line): boolean {
  return (
    sideOf(a, b.x1, b.y1) * sideOf(a, b.x2, b.y2) < 0 &&
    sideOf(b, a.x1, a.y1) * sideOf(b, a.x2, a.y2) < 0
  );
}

/** The side of a line that a point is on: 1 or -1, or 0 on the line. */
function sideOf({ x1, y1, x2, y2 }: Line, x: number, y: number): number {
  return Math.sign((x2 - x1) * (y - y1) - (y2 - y1) * (x - x1));
}
