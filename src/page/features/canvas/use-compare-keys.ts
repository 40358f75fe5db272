import { useCallback, type KeyboardEvent } from 'react';
import { useAction } from '../../platform/react/actions.tsx';
import { useWorkspace } from '../../platform/react/workspace.tsx';
import { focusedShapeId } from './use-canvas-keys.ts';

/** Handles keys on a focused shape during a comparison: Enter or Space selects, Escape leaves. */
export function useCompareKeys(): (event: KeyboardEvent) => void {
  const { session } = useWorkspace();
  const { run: escape } = useAction('clear-selection');
  return useCallback(
    (event) => {
      const id = focusedShapeId(event.target);
      if (id === undefined || event.ctrlKey || event.metaKey || event.altKey) return;
      if (event.key !== 'Enter' && event.key !== ' ' && event.key !== 'Escape') return;
      // Stops the event. React Flow would deselect on Escape, before the page can decide what
      // Escape closes.
      event.preventDefault();
      event.stopPropagation();
      if (event.key === 'Escape') escape();
      else session.getState().select([id]);
    },
    [session, escape],
  );
}
