import { apiNameOf } from '../../../design/graph/endpoint-target.ts';
import type { TopologyIndex } from '../../../design/graph/topology-index.ts';
import { hasAddress } from '../../../design/model/schema/endpoint-traits.ts';
import type { HostsCell } from '../../store/hosts-cell.ts';
import type { MouseEvent } from 'react';
import { elementOfLine } from './scene/links.ts';

/**
 * The ids of the links under the pointer, which can share one line. If some of them belong to a
 * selected shape, returns only those.
 */
export function linkIdsUnderPointer({ clientX, clientY }: MouseEvent): string[] {
  const edges = document
    .elementsFromPoint(clientX, clientY)
    .flatMap((element) => element.closest<SVGElement>('.react-flow__edge.selectable') ?? []);
  const active = edges.filter((edge) => edge.querySelector('[data-state="active"]') !== null);
  const chosen = active.length > 0 ? active : edges;
  return [...new Set(chosen.map((edge) => elementOfLine(edge.dataset['id'] ?? '')))];
}

/**
 * The bar of a role or service at the position of `event`, if the event's target is its card. Bars let
 * pointer events pass through, so that a host can be dragged by any part of its card.
 */
export function barUnderPointer(event: MouseEvent): HTMLElement | undefined {
  const { target, clientX: x, clientY: y } = event;
  const card =
    target instanceof Element &&
    target.closest<HTMLElement>('.react-flow__node-host, .react-flow__node-stack');
  // The menu key and screen readers also send a position, but mean the card, wherever the mouse is.
  const isFromPointer = event.type === 'pointerdown' || event.detail > 0 || event.button === 2;
  if (!card || !isFromPointer) return undefined;
  const bars = `[data-bar-of="${CSS.escape(card.dataset['id'] ?? '')}"]`;
  return Array.from(document.querySelectorAll<HTMLElement>(bars)).find((bar) => {
    const { left, right, top, bottom } = bar.getBoundingClientRect();
    return x >= left && x <= right && y >= top && y <= bottom;
  });
}

/** Sends a click or double click on a card to the role's bar under the pointer, if there is one. */
export function passClickToBar(event: MouseEvent): void {
  const bar = barUnderPointer(event);
  if (bar === undefined) return;
  event.stopPropagation();
  bar.focus({ preventScroll: true });
  bar.dispatchEvent(new PointerEvent(event.type, event.nativeEvent));
}

/** The id of the shape or link under a point of the page. */
export function elementIdOfTarget(target: EventTarget): string | undefined {
  if (!(target instanceof Element)) return undefined;
  const drawn = target.closest<HTMLElement | SVGElement>(
    '.react-flow__node, .react-flow__edge.selectable',
  );
  const id = drawn?.dataset['id'];
  return id !== undefined && drawn instanceof SVGElement ? elementOfLine(id) : id;
}

/** The cell of Hosts for the text at `target` on the shape `id`, if it is an address or the API's name. */
export function hostsCellOfText(
  index: TopologyIndex,
  id: string,
  target: EventTarget,
): HostsCell | undefined {
  if (!(target instanceof Element)) return undefined;
  const endpoint = index.endpoints.get(id);
  const address = target.closest('[data-address]');
  if (address && (index.hosts.has(id) || hasAddress(endpoint)))
    return { what: 'address', element: id };
  const name = apiNameOf(index);
  const isApiName = name !== '' && name !== endpoint?.name && target.textContent.startsWith(name);
  return endpoint && isApiName ? { what: 'api-name' } : undefined;
}
