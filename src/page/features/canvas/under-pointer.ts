import type { MouseEvent } from 'react';
import { elementOfLine } from './scene/links.ts';

/**
 * All links that share the line under the pointer. If some belong to a selected shape, only these.
 */
export function linkIdsUnderPointer({ clientX, clientY }: MouseEvent): string[] {
  const edges = document
    .elementsFromPoint(clientX, clientY)
    .flatMap((element) => element.closest<SVGElement>('.react-flow__edge.selectable') ?? []);
  const active = edges.filter((edge) => edge.querySelector('[data-state="active"]') !== null);
  const chosen = active.length > 0 ? active : edges;
  return [...new Set(chosen.map((edge) => elementOfLine(edge.dataset['id'] ?? '')))];
}

/** The id of the shape or link under a point of the page. */
export function elementIdOfTarget(target: EventTarget): string | undefined {
  if (!(target instanceof Element)) return undefined;
  const drawn = target.closest<HTMLElement | SVGElement>(
    '.react-flow__node, .react-flow__edge.selectable',
  );
  const id = drawn?.dataset['id'];
  return id === undefined ? undefined : elementOfLine(id);
}
