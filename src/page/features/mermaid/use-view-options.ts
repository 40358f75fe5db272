import type { SavedViewOptions } from '../../../design/model/topology.ts';
import { useDocument, useSession, useWorkspace } from '../../platform/react/workspace.tsx';

/** Options to change. `undefined` restores the default of the view. */
export type ViewChange = {
  readonly [
    Name in 'direction' | 'detail' | 'grouping' | 'colours' | 'language' | 'theme'
  ]?: SavedViewOptions[Name];
};

export interface ViewOptionsState {
  /** Stored options of the current view. */
  readonly options: SavedViewOptions;
  readonly change: (patch: ViewChange) => void;
}

const none: SavedViewOptions = {};

/** Options of the current view. They are part of the design, so a change can be undone. */
export function useViewOptions(): ViewOptionsState {
  const { document, session } = useWorkspace();
  const view = useSession((state) => state.diagramView);
  const options = useDocument((state) => state.topology.views[view]) ?? none;
  return {
    options,
    change(patch) {
      const { dispatch, topology } = document.getState();
      const merged = { ...topology.views[view], ...patch };
      const kept = Object.entries(merged).filter(([, value]) => value !== undefined);
      const result = dispatch({
        type: 'update-settings',
        part: 'views',
        patch: { [view]: kept.length === 0 ? undefined : Object.fromEntries(kept) },
      });
      if (!result.ok) session.getState().notify('warning', result.reason);
    },
  };
}
