import type { Position } from '../../../../design/layout/rect.ts';
import { depthOf } from './depth-of.ts';
import type { CanvasNode } from './node-types.ts';

/** Positions of dragged shapes by id, relative to their parents. */
export type DraggedPositions = ReadonlyMap<string, Position>;

/**
 * Moves dragged shapes to the pointer and above the others. All other shapes keep their objects,
 * because this runs on every pointer move.
 */
export function withDraggedPositions(
  nodes: readonly CanvasNode[],
  dragged: DraggedPositions,
): readonly CanvasNode[] {
  if (dragged.size === 0) return nodes;
  return nodes.map((node): CanvasNode => {
    const position = dragged.get(node.id);
    const zIndex = node.zIndex ?? 0;
    // A domain stays in the background. Otherwise it would cover its contents.
    const raised = zIndex >= depthOf.shape ? zIndex + depthOf.moving : zIndex;
    if (position !== undefined) return { ...node, position, dragging: true, zIndex: raised };
    const carried = node.type === 'component' && dragged.has(node.parentId ?? '');
    return carried ? { ...node, zIndex: raised } : node;
  });
}

/** Shapes that make room for a dragged one, and what is dragged. */
export interface Parted {
  readonly places: DraggedPositions;
  readonly dragged: ReadonlySet<string>;
}

/** Moves shapes aside. All that are not dragged get a class, so that they glide. */
export function withDisplacedShapes(
  nodes: readonly CanvasNode[],
  parted: Parted | undefined,
): readonly CanvasNode[] {
  if (parted === undefined) return nodes;
  const dragged = new Set(parted.dragged);
  return nodes.map((node): CanvasNode => {
    // Also counts the descendants of dragged shapes as dragged. `nodes` lists parents first.
    if (dragged.has(node.parentId ?? '')) dragged.add(node.id);
    if (dragged.has(node.id)) return node;
    const position = parted.places.get(node.id) ?? node.position;
    return { ...node, position, className: 'parting' };
  });
}
