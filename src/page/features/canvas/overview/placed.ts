import type { Rect } from '../../../../design/layout/rect.ts';
import type { CanvasNode } from '../scene/nodes.ts';
import type { PlacedNode } from './painter.ts';

export type Placed = ReadonlyMap<string, PlacedNode>;

const nowhere: Rect = { x: 0, y: 0, width: 0, height: 0 };

/**
 * Computes the positions of nodes on the canvas from their positions in their parents. A parent
 * must come before its children or be in `already`. Unchanged nodes keep the objects of `before`.
 */
export function placeNodes(
  nodes: readonly CanvasNode[],
  already?: Placed,
  before: Placed | undefined = already,
): Placed {
  const placed = new Map<string, PlacedNode>();
  for (const node of nodes) {
    const { id, parentId = '' } = node;
    const { rect: parent = nowhere } = placed.get(parentId) ?? already?.get(parentId) ?? {};
    const last = before?.get(id);
    if (last?.node === node && last.parent === parent) {
      placed.set(id, last);
      continue;
    }
    const { position, width = 0, height = 0 } = node;
    const rect = { x: parent.x + position.x, y: parent.y + position.y, width, height };
    // If an edited node did not move, keep its rectangle, so that its children stay unchanged too.
    const same = last !== undefined && sameRect(last.rect, rect);
    placed.set(id, { node, parent, rect: same ? last.rect : rect });
  }
  return placed;
}

/** Creates a {@link placeNodes} that remembers the previous positions. */
export function createPlacer(): (nodes: readonly CanvasNode[]) => Placed {
  let last: Placed | undefined;
  return (nodes) => {
    last = placeNodes(nodes, undefined, last);
    return last;
  };
}

function sameRect(a: Rect, b: Rect): boolean {
  return a.x === b.x && a.y === b.y && a.width === b.width && a.height === b.height;
}

/** Id of the topmost shape at a point of the canvas. */
export function nodeAt(
  placed: Placed,
  { x, y }: { readonly x: number; readonly y: number },
): string | undefined {
  let found: CanvasNode | undefined;
  for (const { node, rect } of placed.values()) {
    // From afar, a host and its only component are one shape.
    if (node.type === 'component' && node.data.shared) continue;
    if (x < rect.x || y < rect.y || x >= rect.x + rect.width || y >= rect.y + rect.height) continue;
    if ((node.zIndex ?? 0) >= (found?.zIndex ?? 0)) found = node;
  }
  return found?.id;
}

/** Whether `outer` contains all of `inner`. */
export function containsRect(outer: Rect, inner: Rect): boolean {
  return (
    inner.x >= outer.x &&
    inner.y >= outer.y &&
    inner.x + inner.width <= outer.x + outer.width &&
    inner.y + inner.height <= outer.y + outer.height
  );
}

/** A rectangle enlarged on all sides. */
export function inflateRect({ x, y, width, height }: Rect, by: number): Rect {
  return { x: x - by, y: y - by, width: width + 2 * by, height: height + 2 * by };
}
