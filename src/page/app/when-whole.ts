import { hasContent } from '../../design/model/has-content.ts';
import type { Workspace } from '../platform/react/workspace.tsx';
import { isPartPending } from '../ui/lazy-part.tsx';

/**
 * Consecutive frames for which the page must be fully loaded, which gives it time to measure the
 * shapes.
 */
const quiet = 3;
/** Milliseconds after which the page is shown even if it is still loading. */
const longest = 10_000;

/**
 * Resolves when the live page can replace its static placeholder (the first look): all lazy parts
 * have loaded and the verdict is ready. Resolves at once if the placeholder shows another design.
 *
 * @param shown id of the design in the placeholder, undefined if it is empty
 */
export async function whenPageLoaded(
  { document, session }: Pick<Workspace, 'document' | 'session'>,
  shown: string | undefined,
): Promise<void> {
  const { designId, topology } = document.getState();
  const empty = !hasContent(topology);
  if (shown !== (empty ? undefined : designId)) return;
  const isLoaded = (): boolean => {
    const { assessment, assessmentError } = session.getState();
    return !isPartPending() && (empty || (assessment ?? assessmentError) !== null);
  };
  const start = performance.now();
  for (let left = quiet; left > 0 && performance.now() - start < longest;) {
    await new Promise(requestAnimationFrame);
    left = isLoaded() ? left - 1 : quiet;
  }
}
