import { hasContent } from '../../design/model/has-content.ts';
import type { Workspace } from '../platform/react/workspace.tsx';
import { isPartPending } from '../ui/lazy-part.tsx';

/** Frames in a row without a change after which the page is whole. Shapes are measured meanwhile. */
const quiet = 3;
/** Milliseconds after which the page is shown as it is. */
const longest = 10_000;

/**
 * Resolves when the page shows as much as its first look: all parts that it opens with, and the
 * verdict. At once if the first look shows another design.
 *
 * @param shown id of the design in the first look, undefined if it is empty
 */
export async function whenWhole(
  { document, session }: Pick<Workspace, 'document' | 'session'>,
  shown: string | undefined,
): Promise<void> {
  const { designId, topology } = document.getState();
  const empty = !hasContent(topology);
  if (shown !== (empty ? undefined : designId)) return;
  const isWhole = (): boolean => {
    const { assessment, assessmentError } = session.getState();
    return !isPartPending() && (empty || (assessment ?? assessmentError) !== null);
  };
  const start = performance.now();
  for (let left = quiet; left > 0 && performance.now() - start < longest;) {
    await new Promise(requestAnimationFrame);
    left = isWhole() ? left - 1 : quiet;
  }
}
