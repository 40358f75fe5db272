import { containsPoint, type Position, type Rect } from '../../../../design/layout/rect.ts';
import { inflateRect } from './placed.ts';
import type { PlacedLink } from './placed-links.ts';

/** Returns the selectable link nearest to a point, within `reach`. */
export function linkAt(
  links: readonly PlacedLink[],
  point: Position,
  reach: number,
): string | undefined {
  let found: string | undefined;
  let least = reach * reach;
  for (const each of links) {
    if (each.link.selectable !== true) continue;
    const { curves, hull } = lineOf(each);
    if (!containsPoint(inflateRect(hull, reach), point)) continue;
    for (const curve of curves) {
      const far = squaredDistance(curve, point);
      if (far > least) continue;
      least = far;
      found = each.link.id;
    }
  }
  return found;
}

/** A Bézier curve as x, y, x, y … Two points are a straight line, four a cubic curve. */
type Curve = readonly number[];

interface Line {
  readonly curves: readonly Curve[];
  /** Bounding box of all control points, and therefore of the curves. */
  readonly hull: Rect;
}

const lines = new WeakMap<PlacedLink, Line>();

/** Cached, because every pointer move checks all links. */
function lineOf(placed: PlacedLink): Line {
  const known = lines.get(placed);
  if (known !== undefined) return known;
  const curves = curvesOf(placed.way);
  const numbers = curves.flat();
  const xs = numbers.filter((_, at) => at % 2 === 0);
  const ys = numbers.filter((_, at) => at % 2 === 1);
  const [x, y] = [Math.min(...xs), Math.min(...ys)];
  const hull = { x, y, width: Math.max(...xs) - x, height: Math.max(...ys) - y };
  const line = { curves, hull };
  lines.set(placed, line);
  return line;
}

/** Number of coordinates after each letter of a path. */
const numbersOf: Readonly<Record<string, number>> = { M: 2, L: 2, Q: 4, C: 6 };

/** The segments of a path with M, L, Q and C. */
function curvesOf(way: string): readonly Curve[] {
  const curves: Curve[] = [];
  let verb = 'M';
  let start: Curve = [];
  let numbers: number[] = [];
  for (const word of way.match(/[MLQC]|[-\d.e]+/g) ?? []) {
    if (word in numbersOf) {
      verb = word;
      continue;
    }
    numbers.push(Number(word));
    if (numbers.length !== numbersOf[verb]) continue;
    if (verb !== 'M') curves.push([...start, ...numbers]);
    start = numbers.slice(-2);
    numbers = [];
  }
  return curves;
}

/** Number of straight segments that approximate a curve. */
const pieces = 16;

/** Returns the squared distance, because square roots would take most of the time. */
function squaredDistance(curve: Curve, { x, y }: Position): number {
  const steps = curve.length === 4 ? 1 : pieces;
  let least = Infinity;
  let fromX = curve[0] ?? 0;
  let fromY = curve[1] ?? 0;
  for (let step = 1; step <= steps; step += 1) {
    const toX = valueAt(curve, 0, step / steps);
    const toY = valueAt(curve, 1, step / steps);
    const dx = toX - fromX;
    const dy = toY - fromY;
    const along = ((x - fromX) * dx + (y - fromY) * dy) / (dx * dx + dy * dy || 1);
    const part = Math.max(0, Math.min(1, along));
    const besideX = fromX + part * dx - x;
    const besideY = fromY + part * dy - y;
    least = Math.min(least, besideX * besideX + besideY * besideY);
    fromX = toX;
    fromY = toY;
  }
  return least;
}

/** Coordinate of a curve at a fraction of its length, from 0 to 1. Axis 0 is x, 1 is y. */
function valueAt(curve: Curve, axis: 0 | 1, part: number): number {
  const rest = 1 - part;
  const a = curve[axis] ?? 0;
  const b = curve[axis + 2] ?? 0;
  if (curve.length === 4) return rest * a + part * b;
  const c = curve[axis + 4] ?? 0;
  if (curve.length === 6) return rest * rest * a + 2 * rest * part * b + part * part * c;
  const d = curve[axis + 6] ?? 0;
  return rest * rest * (rest * a + 3 * part * b) + part * part * (3 * rest * c + part * d);
}
