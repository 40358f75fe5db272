import { useReactFlowStoreApi } from '@xyflow/react';
import { useLayoutEffect, useRef } from 'react';
import { useWorkspace } from '../../platform/react/workspace.tsx';
import { focusShape } from './focus-shape.ts';
import type { Scene } from './scene/use-scene.ts';
import { focusedShapeId } from './use-canvas-keys.ts';
import { findShapeContainer } from './use-shape-tree.ts';

/**
 * Keeps the keyboard focus on the canvas when the focused element disappears:
 * - If a shape is deleted or undone, a selected shape gets the focus, or the next one in reading
 *   order, or the previous one.
 * - If the start page is replaced by a design, the canvas gets it.
 * - After copying, the copy gets it.
 */
export function useCanvasFocus({ nodes }: Scene): void {
  const flow = useReactFlowStoreApi().optionsStore;
  const { session } = useWorkspace();
  const before = useRef(nodes);
  useLayoutEffect(() => {
    const was = before.current;
    before.current = nodes;
    if (was === nodes) return;
    const { activeElement } = document;
    if (was.length === 0 && activeElement === document.body)
      findShapeContainer(flow.getState().domNode)?.focus();
    const focused = focusedShapeId(activeElement);
    if (focused === undefined) return;
    const left = new Set(nodes.map(({ id }) => id));
    const { selection, renaming } = session.getState();
    if (left.has(focused)) {
      const had = new Set(was.map(({ id }) => id));
      const made = nodes.find(({ id }) => selection.has(id) && !had.has(id));
      // Waits one frame, until the new shape is in the DOM.
      if (made !== undefined && renaming === null) requestAnimationFrame(() => focusShape(made.id));
      return;
    }
    const at = was.findIndex(({ id }) => id === focused);
    const next = [...was.slice(at + 1), ...was.slice(0, Math.max(at, 0)).toReversed()];
    const heir = nodes.find(({ id }) => selection.has(id)) ?? next.find(({ id }) => left.has(id));
    if (!focusShape(heir?.id)) findShapeContainer(flow.getState().domNode)?.focus();
  }, [nodes, flow, session]);
}
