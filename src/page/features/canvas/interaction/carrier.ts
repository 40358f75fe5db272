import type { Position } from '../../../../design/layout/rect.ts';
import type { CanvasLink } from '../scene/links.ts';
import type { CanvasNode } from '../scene/node-types.ts';

/**
 * Moves dragged shapes by setting their DOM styles. Rendering each frame in React is much slower.
 */
export interface Carrier {
  /** Offsets the shapes from the position at which React last drew them. */
  readonly carry: (by: Position) => void;
  /** Removes the offset. */
  readonly putDown: () => void;
}

/**
 * Creates a `Carrier` for the dragged shapes and their descendants. Returns `'react'` if any of
 * them has a link, because only React Flow can redraw links.
 */
export function createDragCarrier(
  canvas: Element | null,
  nodes: readonly CanvasNode[],
  links: readonly CanvasLink[],
  dragged: ReadonlySet<string>,
): Carrier | 'react' {
  const carried = new Set(dragged);
  // One pass finds all descendants, because `nodes` lists parents before their children.
  for (const { id, parentId = '' } of nodes) if (carried.has(parentId)) carried.add(id);
  if (links.some(({ source, target }) => carried.has(source) || carried.has(target)))
    return 'react';
  const elements = Array.from(
    canvas?.querySelectorAll<HTMLElement>('.react-flow__node') ?? [],
  ).filter(({ dataset }) => carried.has(dataset['id'] ?? ''));
  // Uses the CSS property `translate`, which adds to the `transform` that React sets.
  const move = (translate: string): void => {
    for (const { style } of elements) style.translate = translate;
  };
  return { carry: ({ x, y }) => move(`${x}px ${y}px`), putDown: () => move('') };
}
