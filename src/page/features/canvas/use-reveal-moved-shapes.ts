import { useEffect, useRef } from 'react';
import { parentElementIdOf } from '../../../design/graph/topology-index.ts';
import { useWorkspace } from '../../platform/react/workspace.tsx';
import type { Scene } from './scene/use-scene.ts';

/**
 * Keeps selected shapes in view after a move to another location, because the layout may place them
 * far away. A shape with a stored position is where the user dropped it.
 */
export function useRevealMovedShapes({ index }: Scene): void {
  const { session } = useWorkspace();
  const before = useRef(index);
  useEffect(() => {
    const was = before.current;
    before.current = index;
    const { selection, requestView } = session.getState();
    if (was === index) return;
    const moved = [...selection].filter(
      (id) =>
        was.elements.has(id) &&
        !Object.hasOwn(index.topology.layout, id) &&
        parentElementIdOf(was, id) !== parentElementIdOf(index, id),
    );
    if (moved.length > 0) requestView('reveal', moved);
  }, [index, session]);
}
