import { innerCorner } from '../../../../design/layout/hit.ts';
import type { Layout } from '../../../../design/layout/layout-topology.ts';
import type { Position, Rect } from '../../../../design/layout/rect.ts';
import { snap, type Snapped } from '../../../../design/layout/snap.ts';
import { snapTargets } from '../../../../design/layout/snap-targets.ts';

/** Distance in CSS pixels at which a shape snaps. */
const reach = 6;

/** The visible part of the canvas. */
export interface VisibleArea {
  /** In canvas units. */
  readonly rect: Rect;
  readonly zoom: number;
}

/** Returns the snapped position of a shape in a container. `corner` is its upper left corner. */
export type Snapper = (
  corner: Position,
  container: string | undefined,
  view: VisibleArea,
) => Snapped;

/**
 * Creates the snapper for one drag of the shape `id` and everything in `moving`. Possible targets
 * are computed once per container and view, not on every pointer move.
 */
export function createSnapper(layout: Layout, id: string, moving: ReadonlySet<string>): Snapper {
  const size = layout.shapes.get(id)?.rect;
  let known = '';
  let targets: readonly Rect[] = [];
  return (corner, container, { rect, zoom }) => {
    if (size === undefined) return { corner, guides: [] };
    const asked = `${container} ${rect.x} ${rect.y} ${rect.width}`;
    if (asked !== known) {
      known = asked;
      targets = snapTargets(layout, id, container, moving, rect);
    }
    return snap({ ...size, ...corner }, targets, reach / zoom, innerCorner(layout, container));
  };
}
