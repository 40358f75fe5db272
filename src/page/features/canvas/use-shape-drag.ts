import { useReactFlowStoreApi, type OnNodeDrag, type Transform } from '@xyflow/react';
import { useCallback, useEffect, useRef, useState } from 'react';
import { applyCommand } from '../../../design/commands/apply.ts';
import { pastedTopLevelIds } from '../../../design/commands/parts/plan-paste.ts';
import { withoutDeviceCards } from '../../../design/graph/device-cards.ts';
import type { Position } from '../../../design/layout/rect.ts';
import { useEdit } from '../../platform/react/edit.ts';
import { useWorkspace } from '../../platform/react/workspace.tsx';
import { clearDrag, type CanvasUiStore } from './canvas-ui.ts';
import { createDragCarrier, type Carrier } from './interaction/carrier.ts';
import { copyCommand } from './interaction/copy.ts';
import { movedShapes } from './interaction/dragged.ts';
import { hintForCopies, hintForMoves } from './interaction/hint.ts';
import { moveCommand } from './interaction/move.ts';
import { displacedPositions } from './interaction/part-shapes.ts';
import { spotTarget, type Moved } from './interaction/spot.ts';
import { snapRowBounds } from './interaction/table-move.ts';

import type { CanvasNode } from './scene/node-types.ts';
import type { Scene } from './scene/use-scene.ts';
import type { Parted, DraggedPositions } from './scene/with-dragged.ts';

const still: DraggedPositions = new Map();

/**
 * The state of a drag when React last drew it, and the `Carrier` that offsets the shapes from
 * there.
 */
interface Lifted {
  /** Position of the held shape. */
  readonly from: Position;
  readonly transform: Transform;
  carrier: Carrier | 'react' | undefined;
}

function clearCarrierOffset(lifted: Lifted | undefined): void {
  if (lifted?.carrier !== 'react') lifted?.carrier?.putDown();
}

export interface ShapeDrag {
  /** Current positions of the dragged shapes. */
  readonly dragged: DraggedPositions;
  readonly parted: Parted | undefined;
  readonly onDragStart: OnNodeDrag<CanvasNode>;
  readonly onDrag: OnNodeDrag<CanvasNode>;
  readonly onDrop: OnNodeDrag<CanvasNode>;
}

/**
 * Handles dragging of shapes. In their row, the others make room. Escape, or a release on the
 * palette or outside the canvas, cancels. Alt leaves the originals and drops copies.
 */
export function useShapeDrag(
  scene: Scene,
  ui: CanvasUiStore,
  toCanvas: (event: { clientX: number; clientY: number }) => Position,
): ShapeDrag {
  // The positions stay in this state during the drag. The design changes only once, at the end.
  const [dragged, setDragged] = useState<DraggedPositions>(still);
  const [parted, setParted] = useState<Parted | undefined>(undefined);
  const order = useRef('');
  const flow = useReactFlowStoreApi();
  const edit = useEdit();
  const { session } = useWorkspace();
  const moved = useRef<readonly Moved[]>([]);
  const shown = useRef<string | undefined>(undefined);
  const escape = useRef<AbortController | undefined>(undefined);
  const { index, layout } = scene;
  const { topology } = withoutDeviceCards(index);
  const latest = useRef(scene);
  useEffect(() => {
    latest.current = scene;
  });
  const lifted = useRef<Lifted | undefined>(undefined);
  const areas = useRef<Partial<Record<'canvas' | 'palette', DOMRect | undefined>>>({});

  /** Shows the dragged shapes at their new positions. */
  const show = useCallback(
    (held: Position, places: DraggedPositions): void => {
      const { domNode } = flow.optionsStore.getState();
      const { transform } = flow.viewportStore.getState();
      const { nodes, links } = latest.current;
      const last = lifted.current;
      // After the view has moved, React must place the shapes again.
      if (last !== undefined && last.transform === transform) {
        last.carrier ??= createDragCarrier(domNode, nodes, links, new Set(places.keys()));
        if (last.carrier !== 'react') {
          last.carrier.carry({ x: held.x - last.from.x, y: held.y - last.from.y });
          return;
        }
      }
      clearCarrierOffset(last);
      const carrier = last?.carrier === 'react' ? last.carrier : undefined;
      lifted.current = { from: held, transform, carrier };
      setDragged(places);
    },
    [flow],
  );

  const putDown = useCallback(() => {
    clearCarrierOffset(lifted.current);
    lifted.current = undefined;
    moved.current = [];
    shown.current = undefined;
    order.current = '';
    clearDrag(ui);
    setDragged(still);
    setParted(undefined);
  }, [ui]);

  const onDragStart = useCallback<OnNodeDrag<CanvasNode>>(() => {
    const given = new AbortController();
    escape.current = given;
    areas.current = {
      canvas: flow.optionsStore.getState().domNode?.getBoundingClientRect(),
      palette: document.querySelector('[data-palette]')?.getBoundingClientRect(),
    };
    const cancel = (): void => {
      given.abort();
      putDown();
    };
    const onKeyDown = (event: KeyboardEvent): void => {
      if (event.key !== 'Escape') return;
      // Escape cancels only the drag and keeps the selection.
      event.preventDefault();
      event.stopPropagation();
      cancel();
    };
    const options = { capture: true, signal: given.signal };
    addEventListener('keydown', onKeyDown, options);
    // A second finger begins a pinch. React Flow then ends the drag without calling `onDrop`.
    addEventListener('touchstart', cancel, options);
  }, [putDown, flow]);

  const commandFor = useCallback(
    ({ altKey }: { altKey: boolean }) =>
      altKey ? copyCommand(index, moved.current) : moveCommand(index, layout, moved.current),
    [index, layout],
  );

  const onDrag = useCallback<OnNodeDrag<CanvasNode>>(
    (event, node, nodes) => {
      if (escape.current?.signal.aborted === true) return;
      const pointer = pointerPositionOf(event);
      const at = toCanvas(pointer);
      const parentOrigin = ({ parentId }: CanvasNode): Position =>
        layout.shapes.get(parentId ?? '')?.rect ?? { x: 0, y: 0 };
      show(node.position, new Map(nodes.map(({ id, position }) => [id, position])));
      const corners = nodes.map((each): [string, Position] => [
        each.id,
        { x: parentOrigin(each).x + each.position.x, y: parentOrigin(each).y + each.position.y },
      ]);
      const { isOnGrip } = ui.getState();
      const { canvas, palette } = areas.current;
      const isOnCanvas = isInside(canvas, pointer) && !isInside(palette, pointer);
      moved.current = isOnCanvas
        ? movedShapes(index, layout, node.id, new Map(corners), at, isOnGrip)
        : [];
      const change = event.altKey ? undefined : moveCommand(index, layout, moved.current);
      const now = JSON.stringify(change ?? null);
      if (now !== order.current) {
        order.current = now;
        const ids = new Set(nodes.map(({ id }) => id));
        setParted({ places: displacedPositions(index, layout, change), dragged: ids });
      }

      const hint = (event.altKey ? hintForCopies : hintForMoves)(index, moved.current);
      const held = moved.current.find(({ id }) => id === node.id) ?? moved.current[0];
      const target = hint && spotTarget(held?.spot ?? {});
      const isLoose = node.type !== 'component' && spotTarget(held?.spot ?? {}) === undefined;
      const row = held && isLoose ? snapRowBounds(index, layout, held) : undefined;
      ui.setState({ pointer });
      const key = `${hint?.key} ${target} ${row?.y}`;
      if (key === shown.current) return;
      shown.current = key;
      const command = hint && commandFor(event);
      const result = command && applyCommand(topology, command);
      ui.setState({ target, hint, row, refusal: result?.ok === false ? result.reason : undefined });
    },
    [toCanvas, index, topology, layout, ui, show, commandFor],
  );

  const onDrop = useCallback<OnNodeDrag<CanvasNode>>(
    (event) => {
      escape.current?.abort();
      const copying = event.altKey;
      const command = commandFor(event);
      // The shape glides from the pointer to its place.
      session.getState().set({ isLayoutAnimated: true });
      const result = command && edit(command);
      if (copying && result?.ok === true) {
        session.getState().select(pastedTopLevelIds(topology, result.topology), { inspect: false });
      }
      putDown();
    },
    [topology, commandFor, edit, session, putDown],
  );

  return { dragged, parted, onDragStart, onDrag, onDrop };
}

function isInside(box: DOMRect | undefined, { x, y }: Position): boolean {
  return box !== undefined && x >= box.left && x <= box.right && y >= box.top && y <= box.bottom;
}

function pointerPositionOf(event: unknown): {
  clientX: number;
  clientY: number;
  x: number;
  y: number;
} {
  const at = firstTouch(event as MouseEvent | TouchEvent);
  return { clientX: at.clientX, clientY: at.clientY, x: at.clientX, y: at.clientY };
}

/**
 * Checks for the property, because Firefox and Safari have no `TouchEvent` class on devices without
 * a touch screen.
 */
function firstTouch(event: MouseEvent | TouchEvent): MouseEvent | Touch {
  if (!('touches' in event)) return event;
  return (event.touches[0] ?? event.changedTouches[0]) as Touch;
}
