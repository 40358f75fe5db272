import { boundsOf, rectsOverlap, type Rect } from '../../../../design/layout/rect.ts';
import type { CanvasLink } from '../scene/links.ts';
import type { CanvasNode } from '../scene/nodes.ts';
import type { Placed } from './placed.ts';

const hiddenCopies = new WeakMap<CanvasNode | CanvasLink, CanvasNode | CanvasLink>();

function hidden<T extends CanvasNode | CanvasLink>(each: T): T {
  const copy = hiddenCopies.get(each) ?? { ...each, hidden: true };
  hiddenCopies.set(each, copy);
  return copy as T;
}

/**
 * The shapes that need an element in a part of the canvas.
 * @param hasIcons whether the zoom shows icons. Half of the nodes of a large design are icons of
 *   workers, which have no links and so no other task.
 */
export function shapesIn(placed: Placed, part: Rect, hasIcons: boolean): ReadonlySet<string> {
  const ids = new Set<string>();
  for (const [id, { node, rect }] of placed) {
    const isIcon = node.type === 'component' && node.data.shared && node.data.kind === 'worker';
    if (rectsOverlap(rect, part) && (hasIcons || !isIcon || node.selected === true)) ids.add(id);
  }
  return ids;
}

/**
 * The nodes that React Flow needs: those with an element, and hidden ones for the selection (to
 * drag it together), the ends of links, and the parents of all these. Parents stay before children.
 */
export function nodesForReactFlow(
  nodes: readonly CanvasNode[],
  shown: ReadonlySet<string>,
  links: readonly CanvasLink[],
): readonly CanvasNode[] {
  const needed = new Set(links.flatMap(({ source, target }) => [source, target]));
  const held: CanvasNode[] = [];
  for (const node of nodes.toReversed()) {
    const visible = shown.has(node.id);
    if (!visible && node.selected !== true && !needed.has(node.id)) continue;
    if (node.parentId !== undefined) needed.add(node.parentId);
    held.push(visible ? node : hidden(node));
  }
  return held.reverse();
}

/**
 * The links that React Flow needs while the canvas is painted: those with an element, and hidden
 * ones for selected links, so that a click elsewhere can deselect them.
 */
export function liveLinksForReactFlow(
  links: readonly CanvasLink[],
  live: ReadonlySet<string>,
): readonly CanvasLink[] {
  return links.flatMap((link) =>
    live.has(link.id) ? [link] : link.selected === true ? [hidden(link)] : [],
  );
}

/** The links that may cross a part of the canvas. */
export function linksForReactFlow(
  links: readonly CanvasLink[],
  placed: Placed,
  part: Rect,
): readonly CanvasLink[] {
  return links.filter(({ source, target }) => {
    const ends = [source, target].flatMap((id) => placed.get(id)?.rect ?? []);
    return ends.length === 2 && rectsOverlap(boundsOf(ends), part);
  });
}
