import { isInsideAny } from './hit.ts';
import type { Layout } from './layout-topology.ts';
import { overlaps, type Rect } from './rect.ts';

/**
 * Returns the shapes that a moved shape can align with: its siblings, and shapes of the same kind
 * in containers at the same depth. Only visible shapes count, so that the user sees what it aligns
 * with.
 */
export function snapTargets(
  layout: Layout,
  id: string,
  container: string | undefined,
  moving: ReadonlySet<string>,
  view: Rect,
): readonly Rect[] {
  const kind = layout.shapes.get(id)?.kind;
  const depth = container === undefined ? 0 : (layout.shapes.get(container)?.depth ?? 0) + 1;
  return Array.from(layout.shapes.values()).flatMap((shape) => {
    if (shape.kind === 'component' || shape.depth !== depth) return [];
    if (shape.parent !== container && shape.kind !== kind) return [];
    return overlaps(shape.rect, view) && !isInsideAny(layout, shape, moving) ? [shape.rect] : [];
  });
}
