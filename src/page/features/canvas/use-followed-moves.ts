import { useEffect, useRef } from 'react';
import { placeOf } from '../../../design/graph/topology-index.ts';
import { useWorkspace } from '../../platform/react/workspace.tsx';
import type { Scene } from './scene/use-scene.ts';

/**
 * Keeps selected shapes in view after a move to another location, because the layout may place them
 * far away.
 */
export function useFollowedMoves({ index }: Scene): void {
  const { session } = useWorkspace();
  const before = useRef(index);
  useEffect(() => {
    const was = before.current;
    before.current = index;
    const { selection, requestView } = session.getState();
    if (was === index) return;
    const moved = [...selection].filter(
      (id) => was.elements.has(id) && placeOf(was, id) !== placeOf(index, id),
    );
    if (moved.length > 0) requestView('reveal', moved);
  }, [index, session]);
}
