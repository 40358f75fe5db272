import { useStore, useStoreApi } from '@xyflow/react';
import { useCallback, useEffect, useMemo, useRef, useState } from 'react';
import { flushSync } from 'react-dom';
import { rectsOverlap, type Rect } from '../../../../design/layout/rect.ts';
import { useSession } from '../../../platform/react/workspace.tsx';
import type { VisibleArea } from '../canvas-view.ts';
import { setElementCreator } from '../focus-shape.ts';
import { useCanvasUi } from '../canvas-ui.ts';
import type { CanvasLink } from '../scene/links.ts';
import { shapeUnder } from '../use-canvas-keys.ts';
import { linkAt } from './link-at.ts';
import { nodeAt, type Placed } from './placed.ts';
import { placeLinks } from './placed-links.ts';

/** Called for a click on a painted shape or link without an element. */
export type PressPainted = (event: MouseEvent, id: string) => void;

interface Pointer {
  readonly clientX: number;
  readonly clientY: number;
  readonly pointerType?: string;
}

/** Distance in CSS pixels at which a click still hits a link. */
const reach = 5;
const fingerReach = 12;

export interface LiveElements {
  readonly ids: ReadonlySet<string>;
  /** The shape or link under the pointer. */
  readonly pointed: string | undefined;
}

/**
 * Finds the shapes and links that need an element although the canvas is painted:
 * - the one under the pointer, to click, drag and open its menu
 * - the selected shape, because links start there
 * - the next ones in the tab order
 */
export function useLiveElements(
  on: boolean,
  placed: Placed,
  links: readonly CanvasLink[],
  view: VisibleArea,
  onPress: PressPainted,
): LiveElements {
  const flow = useStoreApi();
  const canvas = useStore((state) => state.domNode);
  const [pointed, setPointed] = useState<string | undefined>(undefined);
  const [focused, setFocused] = useState<string | undefined>(undefined);
  const [wasOn, setWasOn] = useState(on);
  if (on !== wasOn) {
    setWasOn(on);
    // After zooming out, keep the element of the focused shape. Without it, the focus would be
    // lost.
    setFocused(shapeUnder(document.activeElement));
  }
  const renaming = useSession((state) => state.renaming);
  const linkFrom = useCanvasUi((state) => state.linkFrom);
  const selected = useSession(({ selection }) =>
    selection.size === 1 ? [...selection].find((id) => placed.has(id)) : undefined,
  );
  const pointer = useRef<Pointer | undefined>(undefined);
  const lines = useMemo(() => (on ? placeLinks(placed, links) : []), [on, placed, links]);
  const under = useCallback(
    ({ clientX, clientY, pointerType }: Pointer): string | undefined => {
      const { domNode, transform } = flow.getState();
      const { left = 0, top = 0 } = domNode?.getBoundingClientRect() ?? {};
      const [x, y, zoom] = transform;
      const point = { x: (clientX - left - x) / zoom, y: (clientY - top - y) / zoom };
      const shape = nodeAt(placed, point);
      // Links run above domains and below everything else. While a link is drawn, it can end only
      // at a shape.
      const covered = shape !== undefined && placed.get(shape)?.node.type !== 'domain';
      if (covered || linkFrom !== undefined) return shape;
      return linkAt(lines, point, (pointerType === 'touch' ? fingerReach : reach) / zoom) ?? shape;
    },
    [flow, placed, lines, linkFrom],
  );

  useEffect(() => {
    const note = (event: PointerEvent): void => {
      pointer.current = event;
    };
    canvas?.addEventListener('pointermove', note, true);
    return () => canvas?.removeEventListener('pointermove', note, true);
  }, [canvas]);

  useEffect(() => {
    if (!on || canvas === null) return undefined;
    const onMove = (event: PointerEvent): void => {
      // A dragged shape keeps its element. While a link is drawn, its possible target needs one.
      const idle = event.buttons === 0 && event.pointerType !== 'touch';
      if (!idle && linkFrom === undefined) return;
      // Synchronously, because a click may follow at once.
      flushSync(() => setPointed(dotOwner(event.target) ?? under(event)));
    };
    // Touch has no hover, so create the element when the finger goes down.
    const onDown = (event: PointerEvent): void => {
      if (event.pointerType !== 'touch') return;
      flushSync(() => setPointed(dotOwner(event.target) ?? under(event)));
    };
    const onClick = (event: MouseEvent): void => {
      if (!(event.target instanceof Element) || !event.target.matches('.react-flow__pane')) return;
      const id = under(event);
      if (id === undefined) return;
      event.stopPropagation();
      setPointed(id);
      onPress(event, id);
    };
    canvas.addEventListener('pointermove', onMove, true);
    canvas.addEventListener('pointerdown', onDown, true);
    canvas.addEventListener('click', onClick, true);
    // The view or the shapes may have moved under a resting pointer. Wait for the next frame: it
    // computes the layout anyway, which `under` needs.
    const frame = requestAnimationFrame(() => {
      if (pointer.current !== undefined) setPointed(under(pointer.current));
    });
    return () => {
      cancelAnimationFrame(frame);
      canvas.removeEventListener('pointermove', onMove, true);
      canvas.removeEventListener('pointerdown', onDown, true);
      canvas.removeEventListener('click', onClick, true);
    };
  }, [on, canvas, under, linkFrom, view, onPress]);

  useEffect(() => {
    if (!on || canvas === null) return undefined;
    const onFocus = ({ target }: FocusEvent): void => {
      if (!(target instanceof HTMLElement)) return;
      if (target.matches('.react-flow__node')) setFocused(target.dataset['id']);
    };
    canvas.addEventListener('focusin', onFocus);
    setElementCreator((id) => flushSync(() => setFocused(id)));
    return () => {
      canvas.removeEventListener('focusin', onFocus);
      setElementCreator(undefined);
    };
  }, [on, canvas]);

  const ids = useMemo(() => {
    const stops = on ? tabStops(placed, view.rect, focused) : [];
    return new Set(
      [pointed, focused, selected, renaming, linkFrom, ...stops].filter((id) => id != null),
    );
  }, [on, placed, view, pointed, focused, selected, renaming, linkFrom]);
  return { ids, pointed };
}

/** Id of the shape to which a link dot belongs. Dots are outside their shape. */
function dotOwner(target: EventTarget | null): string | undefined {
  const dot = target instanceof Element ? target.closest('.react-flow__handle.source') : null;
  return dot?.getAttribute('data-nodeid') ?? undefined;
}

/** The first and last shape in view, and the neighbours of the focused one. */
function tabStops(
  placed: Placed,
  view: Rect,
  focused: string | undefined,
): readonly (string | undefined)[] {
  const inView: string[] = [];
  for (const [id, { rect }] of placed) if (rectsOverlap(rect, view)) inView.push(id);
  const at = focused === undefined ? -1 : inView.indexOf(focused);
  const near = at < 0 ? [] : [inView[at - 1], inView[at + 1]];
  return [inView[0], inView.at(-1), ...near];
}
