import { useEffect } from 'react';
import { useSession, useWorkspace } from '../../platform/react/workspace.tsx';

/**
 * Milliseconds until the layout animation counts as over. Slightly longer than `--duration-glide`.
 */
const glide = 300;

/** Whether shapes are moving to new positions. Resets itself after the animation. */
export function useIsLayoutAnimating(): boolean {
  const { session } = useWorkspace();
  const gliding = useSession((state) => state.isLayoutAnimated);
  useEffect(() => {
    if (!gliding) return undefined;
    const timer = setTimeout(() => session.getState().set({ isLayoutAnimated: false }), glide);
    return () => clearTimeout(timer);
  }, [gliding, session]);
  return gliding;
}
