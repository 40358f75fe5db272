import { useReactFlow } from '@xyflow/react';
import { useEffect, useRef, useState, type RefObject } from 'react';
import { withDeviceCards } from '../../../design/graph/device-cards.ts';
import type { TopologyIndex } from '../../../design/graph/topology-index.ts';
import { visibleShapeOf } from '../../../design/layout/layout.ts';
import type { Rect, Position } from '../../../design/layout/rect.ts';
import type { Message } from '../../../design/model/message.ts';
import { addPaletteItem, planAddition } from '../../platform/react/addition.ts';
import { topologyIndex, useWorkspace, type Workspace } from '../../platform/react/workspace.tsx';
import { addedElementId } from '../../store/place-item.ts';
import { applyAddition } from '../../store/plan-palette-drop.ts';
import type { PaletteChoice } from '../../store/session-store.ts';
import { clearDrag, type CanvasUiStore } from './canvas-ui.ts';
import { draggedCardOf, type HeldCard } from './interaction/dragged-card-of.ts';
import { paletteDropHint } from './interaction/hint.ts';
import { paletteDropSpot, spotTarget, toDropPlace, type DropSpot } from './interaction/spot.ts';
import { fullRowBounds } from './interaction/table-move.ts';

import { hasSameDomainColumns, previewDropLayout } from './scene/drop-layout.ts';
import type { Scene } from './scene/use-scene.ts';
import { fitZoom } from './view-after.ts';
import { paletteRoom, leastMargin, type CanvasViewport } from './view-fit.ts';
import { dotGap } from './view/dots.tsx';
import { heldNoteSize } from './view/dragged-palette-card.tsx';

/** What a drop at one spot does. */
interface Plan {
  readonly spot: DropSpot;
  /** Where the new shape will be. */
  readonly slot: Rect | undefined;
}

/**
 * Handles a drag from the palette: previews the drop, and adds the element on release. Escape, or a
 * release outside the canvas, adds nothing. Returns the card to draw under the pointer.
 */
export function usePaletteDrag(
  scene: Scene,
  ui: CanvasUiStore,
  frame: RefObject<HTMLElement | null>,
): HeldCard | 'note' | undefined {
  const workspace = useWorkspace();
  const flow = useReactFlow();
  const [held, setHeld] = useState<HeldCard | 'note' | undefined>(undefined);
  const latest = useRef(scene);
  useEffect(() => {
    latest.current = scene;
  });

  useEffect(() => {
    const { session, document: design } = workspace;
    let plan: Plan | undefined;
    let isLifted = false;

    const startDrag = (item: PaletteChoice): void => {
      const { layout } = latest.current;
      const { after, id } = dropResultOf(workspace, item, {});
      const { language } = session.getState();
      setHeld(item.make === 'note' ? 'note' : after && draggedCardOf(after, id ?? '', language));
      if (layout.shapes.size === 0) void flow.zoomTo(layout.isColumn === true ? 1 : fitZoom);
    };

    const followPointer = (item: PaletteChoice, { clientX: x, clientY: y }: PointerEvent): void => {
      const { current: canvas } = frame;
      ui.setState({ pointer: { x, y } });
      if (canvas?.contains(document.elementFromPoint(x, y)) !== true) {
        plan = undefined;
        clearDrag(ui);
        return;
      }
      const { index, layout } = latest.current;
      const point = flow.screenToFlowPosition({ x, y });
      const spot = paletteDropSpot(index, layout, item, point, ui.getState().dropLayout?.layout);
      if (
        plan === undefined ||
        spotTarget(plan.spot) !== spotTarget(spot) ||
        plan.spot.isAmongCards !== spot.isAmongCards
      ) {
        session.getState().set({ draggedOver: toDropPlace(spot) });
        const left = (paletteRoom + leastMargin - flow.getViewport().x) / flow.getZoom();
        plan = showDropPreview(workspace, latest.current, ui, item, spot, left);
      }
      if (layout.shapes.size > 0 || plan.slot === undefined) return;
      const box = canvas.getBoundingClientRect();
      const view = viewportCentredAt(plan.slot, { x: x - box.x, y: y - box.y }, flow.getZoom());
      // The single-column layout fills the width, so it stays centred and follows the pointer only
      // vertically.
      const middle = (box.width - (ui.getState().dropLayout?.layout.bounds.width ?? 0)) / 2;
      void flow.setViewport(layout.isColumn === true ? { ...view, x: middle } : view);
    };

    const drop = (item: PaletteChoice, { spot }: Plan): void => {
      const { topology } = design.getState();
      const shift = ui.getState().dropLayout?.shift;
      const isFreeSpace = spotTarget(spot) === undefined && latest.current.layout.isColumn !== true;
      if (item.make === 'note' && isFreeSpace) {
        const { x, y } = flow.screenToFlowPosition(ui.getState().pointer);
        const at = { x: x - heldNoteSize.width / 2, y: y - heldNoteSize.height / 2 };
        session.getState().set({ newNote: { at } });
        return;
      }
      addPaletteItem(workspace, item, toDropPlace(spot));
      if (shift === undefined || design.getState().topology === topology) return;
      // Pans by the offset of the preview, so that nothing jumps when the real layout replaces it.
      const { x, y, zoom } = flow.getViewport();
      void flow.setViewport({ x: x + shift.x * zoom, y: y + shift.y * zoom, zoom });
    };

    const end = (): void => {
      if (session.getState().draggedItem === null) return;
      plan = undefined;
      isLifted = false;
      clearDrag(ui);
      setHeld(undefined);
      session.getState().set({ draggedItem: null, draggedOver: {} });
    };
    const onPointer = (event: PointerEvent): void => {
      const item = session.getState().draggedItem;
      if (item === null || !event.isPrimary) return;
      if (!isLifted) startDrag(item);
      isLifted = true;
      // Also plans on release if there is no plan yet. The drag may have begun before the canvas
      // loaded.
      if (event.type === 'pointermove' || plan === undefined) followPointer(item, event);
      if (event.type === 'pointermove') return;
      if (plan !== undefined) drop(item, plan);
      end();
    };
    const onKeyDown = (event: KeyboardEvent): void => {
      if (session.getState().draggedItem === null) return;
      // Blocks all shortcuts during the drag, so that the design cannot change under the preview.
      event.stopPropagation();
      if (event.key === 'Escape') end();
    };
    const stop = new AbortController();
    const { signal } = stop;
    addEventListener('pointermove', onPointer, { signal });
    addEventListener('pointerup', onPointer, { signal });
    addEventListener('pointercancel', end, { signal });
    addEventListener('keydown', onKeyDown, { capture: true, signal });
    return () => stop.abort();
  }, [workspace, flow, ui, frame]);
  return held;
}

/**
 * Computes a drop without dispatching it: the resulting design and the id of the dropped element,
 * or the reason for a refusal.
 */
function dropResultOf(
  workspace: Workspace,
  item: PaletteChoice,
  spot: DropSpot,
): {
  readonly after?: TopologyIndex;
  readonly id?: string | undefined;
  readonly refusal?: Message;
} {
  if (item.make === 'note') return {};
  const { topology } = workspace.document.getState();
  const addition = planAddition(workspace, item, toDropPlace(spot));
  const result = applyAddition(topology, addition);
  if (!result.ok) return { refusal: result.reason };
  return {
    after: withDeviceCards(topologyIndex(result.topology)),
    id: addition.existing ?? addedElementId(topology, result.topology, item),
  };
}

/**
 * Previews the design after the drop. If the target is a host, or a location that would get wider,
 * it only highlights the target.
 */
function showDropPreview(
  workspace: Workspace,
  { index, layout }: Scene,
  ui: CanvasUiStore,
  item: PaletteChoice,
  spot: DropSpot,
  left: number,
): Plan {
  const { after, id, refusal } = dropResultOf(workspace, item, spot);
  const isShown = after !== index && spot.host === undefined && spot.isAmongCards !== true;
  const preview = after && isShown ? previewDropLayout(index, layout, after, left) : undefined;
  // Skips a preview that resizes a zone. The wider zone would catch a card that the user is
  // dragging to the next one.
  const isStill =
    item.make === 'failure-domain' || (preview && hasSameDomainColumns(layout, preview.layout));
  const dropLayout = isStill ? preview : undefined;
  const card = dropLayout?.index.components.get(id ?? '')?.host ?? id;
  const slot = dropLayout && visibleShapeOf(dropLayout.layout, card ?? '')?.rect;
  ui.setState({
    dropLayout,
    row:
      dropLayout && slot && item.make !== 'failure-domain'
        ? fullRowBounds(dropLayout.layout, slot)
        : undefined,
    target: dropLayout === undefined ? spotTarget(spot) : undefined,
    hint: paletteDropHint(index, item, spot),
    refusal,
  });
  return { spot, slot };
}

/**
 * The viewport that centres a rectangle under the pointer. It is rounded to the grid spacing, so
 * that the background dots do not appear to move.
 */
function viewportCentredAt(
  { x, y, width, height }: Rect,
  pointer: Position,
  zoom: number,
): CanvasViewport {
  const step = dotGap * zoom;
  const snappedOffset = (to: number, middle: number): number =>
    Math.round((to - middle * zoom) / step) * step;
  return {
    x: snappedOffset(pointer.x, x + width / 2),
    y: snappedOffset(pointer.y, y + height / 2),
    zoom,
  };
}
