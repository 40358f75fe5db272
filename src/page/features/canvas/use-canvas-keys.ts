import { useRef, type KeyboardEvent } from 'react';
import { flushSync } from 'react-dom';
import { elementsShownBy } from '../../../design/layout/layout.ts';
import { useAction } from '../../platform/react/actions.tsx';
import { useEdit } from '../../platform/react/edit.ts';
import { useWorkspace } from '../../platform/react/workspace.tsx';
import { useTexts } from '../../platform/react/use-texts.ts';
import { announce } from '../../ui/announce.ts';
import { focusShape } from './focus-shape.ts';
import { keyboardMoveCommand } from './interaction/table-move.ts';
import { nextShape, type Direction } from './interaction/walk.ts';
import type { Scene } from './scene/use-scene.ts';
import { isTreeFocused } from './use-shape-tree.ts';
import { showStackInHostsPanel } from './use-stacks.ts';
import { texts } from './texts.ts';

const directions: Readonly<Record<string, { x: number; y: number; name: Direction }>> = {
  ArrowLeft: { x: -1, y: 0, name: 'left' },
  ArrowRight: { x: 1, y: 0, name: 'right' },
  ArrowUp: { x: 0, y: -1, name: 'up' },
  ArrowDown: { x: 0, y: 1, name: 'down' },
};

/** Keys that can move the focus onto a shape from elsewhere. */
const arrivals: ReadonlySet<string> = new Set(['Tab', 'F6']);

export interface CanvasKeys {
  readonly onKeyDownCapture: (event: KeyboardEvent) => void;
  readonly onKeyUp: (event: KeyboardEvent) => void;
  readonly onMouseDownCapture: () => void;
}

/**
 * Handles keys on a focused shape:
 * - Arrow keys focus and select the next shape. With Ctrl or Cmd, they only focus it.
 * - With Shift, arrow keys move a host to the next location, and a location past its neighbour.
 * - Space adds the shape to the selection. Enter opens the inspector.
 *
 * On the canvas itself, an arrow key focuses the first shape.
 */
export function useCanvasKeys(scene: Scene): CanvasKeys {
  const t = useTexts(texts);
  const { session } = useWorkspace();
  const { run: escape } = useAction('clear-selection');
  const edit = useEdit();
  const byPointer = useRef(false);
  const space = useRef<string | undefined>(undefined);
  const { index, layout, rects, nodes } = scene;
  const select = (ids: Iterable<string>): void =>
    session.getState().select(elementsShownBy(layout, ids), { inspect: false });

  const goTo = (id: string | undefined, choose: boolean): void => {
    if (id === undefined) {
      announce(t('aria.nothingThere'));
      return;
    }
    if (choose) select([id]);
    const { requestView } = session.getState();
    focusShape(id);
    // A domain can be larger than the view, so do not scroll to show all of it.
    if (!index.domains.has(id)) requestView('reveal', [id]);
  };
  const move = (id: string, by: { x: number; y: number }): void => {
    if (layout.shapes.get(id)?.kind === 'service') return;
    const { selection } = session.getState();
    const moved = selection.has(id) ? selection : new Set(elementsShownBy(layout, [id]));
    if (moved !== selection) select(moved);
    const command = keyboardMoveCommand(index, moved, id, by.x + by.y > 0 ? 1 : -1);
    if (command === undefined) announce(t('aria.nothingThere'));
    else {
      session.getState().set({ isLayoutAnimated: true });
      edit(command);
    }
  };
  const handleKey = (event: KeyboardEvent, id: string): boolean => {
    const stops = nodes.filter(({ focusable }) => focusable !== false);
    const control = event.ctrlKey || event.metaKey;
    const direction = directions[event.key];
    if (direction !== undefined) {
      if (event.shiftKey) move(id, direction);
      else goTo(nextShape(layout, rects, id, direction.name), !control);
      return true;
    }
    const isVerb = event.key.length === 1 ? event.key !== ' ' : event.key === 'F2';
    // Single-key shortcuts act on the selection. If it is empty, select the focused shape, unless
    // the user works with the pointer and sees that nothing is selected. Delete is excluded:
    // pressed twice, it would also delete the next shape.
    if (isVerb && !byPointer.current && session.getState().selection.size === 0) select([id]);
    if (control) return false;
    switch (event.key) {
      case 'Home':
        goTo(stops[0]?.id, true);
        return true;
      case 'End':
        goTo(stops.at(-1)?.id, true);
        return true;
      case ' ':
        // Space selects only on key up, because the user may be holding it to pan.
        space.current = event.repeat ? space.current : id;
        return true;
      case 'Enter':
        if (layout.stackOf.has(id)) {
          showStackInHostsPanel(session, elementsShownBy(layout, [id]));
          return true;
        }
        select([id]);
        // Synchronously, because the next key must already reach the inspector.
        flushSync(() => session.getState().set({ inspecting: true }));
        document.getElementById('inspector')?.focus();
        return true;
      case 'Escape':
        escape();
        return true;
      default:
        return false;
    }
  };
  return {
    onKeyDownCapture: (event) => {
      const id = focusedShapeId(event.target);
      const enters = id === undefined && isTreeFocused(event.target) && event.key in directions;
      if (enters) goTo(nodes[0]?.id, true);
      else if (id === undefined || event.altKey || !handleKey(event, id)) return;
      // Stops the event, so that React Flow does not also react to these keys.
      event.preventDefault();
      event.stopPropagation();
    },
    onKeyUp: (event) => {
      const id = focusedShapeId(event.target);
      if (event.key === ' ' && id !== undefined && id === space.current) {
        const { selection } = session.getState();
        const meant = new Set(elementsShownBy(layout, [id]));
        const others = [...selection].filter((each) => !meant.has(each));
        select(others.length < selection.size ? others : [...others, id]);
      }
      if (event.key === ' ') space.current = undefined;
      if (!arrivals.has(event.key)) return;
      const { selection } = session.getState();
      const entry = nodes.find((each) => selection.has(each.id)) ?? nodes[0];
      const reached = isTreeFocused(event.target) ? entry?.id : id;
      if (reached === undefined) return;
      byPointer.current = false;
      focusShape(reached);
      if (!selection.has(reached)) select([reached]);
    },
    onMouseDownCapture: () => {
      byPointer.current = true;
      space.current = undefined;
    },
  };
}

/** Id of a shape that has the focus itself. Undefined if an element inside it has the focus. */
export function focusedShapeId(target: EventTarget | null): string | undefined {
  return target instanceof HTMLElement && target.classList.contains('react-flow__node')
    ? target.dataset['id']
    : undefined;
}
