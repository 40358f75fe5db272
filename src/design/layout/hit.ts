import type { Layout, Shape, ShapeKind } from './layout.ts';
import { containsPoint, type Position } from './rect.ts';

/**
 * Returns the innermost domain at a point of the canvas, or undefined outside all domains. Ignores
 * `except` and everything inside it, because a domain cannot be dropped on itself.
 */
export function domainAtPoint(
  layout: Layout,
  point: Position,
  except?: ReadonlySet<string>,
): string | undefined {
  return innermostShapeAt(layout, point, 'failure-domain', except);
}

/** The host at a point of the canvas. If there are several, the one drawn last. */
export function hostAtPoint(
  layout: Layout,
  point: Position,
  except?: ReadonlySet<string>,
): string | undefined {
  return innermostShapeAt(layout, point, 'host', except);
}

function innermostShapeAt(
  layout: Layout,
  point: Position,
  kind: ShapeKind,
  except: ReadonlySet<string> = new Set(),
): string | undefined {
  let found: Shape | undefined;
  for (const shape of layout.shapes.values()) {
    if (shape.kind !== kind || !containsPoint(shape.rect, point)) continue;
    if (found !== undefined && found.depth > shape.depth) continue;
    if (!isInsideAny(layout, shape, except)) found = shape;
  }
  return found?.id;
}

/** Whether a shape is one of the containers, or inside one. */
export function isInsideAny(
  layout: Layout,
  shape: Shape,
  containers: ReadonlySet<string>,
): boolean {
  if (containers.size === 0) return false;
  for (
    let at: Shape | undefined = shape;
    at !== undefined;
    at = at.parent === undefined ? undefined : layout.shapes.get(at.parent)
  ) {
    if (containers.has(at.id)) return true;
  }
  return false;
}

/**
 * Converts a point of the canvas to placement coordinates: relative to the domain, if there is one.
 */
export function toDomainCoordinates(
  layout: Layout,
  domainId: string | undefined,
  point: Position,
): Position {
  const domain = domainId === undefined ? undefined : layout.shapes.get(domainId);
  return domain === undefined
    ? { x: point.x, y: point.y }
    : { x: point.x - domain.rect.x, y: point.y - domain.rect.y };
}
