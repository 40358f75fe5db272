import type { ComponentType, FunctionComponent } from 'react';
import { message } from '../../../design/model/message.ts';
import { useSession } from '../../platform/react/workspace.tsx';
import { NotLoaded, PartBoundary } from '../../ui/lazy-part.tsx';
import { lazyFeature } from './lazy-feature.ts';
import { loadErrorTexts } from './report-load-errors.ts';

/**
 * A dialog that is loaded when it opens. If loading fails, a toast reports it and the dialog
 * closes.
 */
export function lazyDialog<Props extends object>(
  load: () => Promise<ComponentType<Props>>,
): FunctionComponent<Props> {
  const Dialog = lazyFeature(load);
  return function LazyDialog(props) {
    const set = useSession((state) => state.set);
    const notify = useSession((state) => state.notify);
    return (
      <PartBoundary
        onMissing={(error) => {
          set({ dialog: null });
          if (error instanceof NotLoaded) notify('warning', message(loadErrorTexts.notLoaded));
        }}
      >
        <Dialog {...props} />
      </PartBoundary>
    );
  };
}
