import { memo, useDeferredValue, type ReactElement } from 'react';
import { lazyPart, PartBoundary } from '../../../ui/lazy-part.tsx';
import type { OverviewPictureProps } from './picture.tsx';

/** Only large designs need this code. */
const OverviewPicture = memo(lazyPart(async () => (await import('./picture.tsx')).OverviewPicture));

/**
 * Paints a large design. It follows a drag immediately, but an edit with a short delay: painting
 * takes as long as the edit itself, and the page must stay responsive in between.
 */
export function DeferredOverview(now: OverviewPictureProps): ReactElement {
  const last = useDeferredValue(now);
  return (
    <PartBoundary>
      <OverviewPicture {...(now.dragged.size > 0 ? now : last)} />
    </PartBoundary>
  );
}
