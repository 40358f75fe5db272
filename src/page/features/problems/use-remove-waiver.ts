import { useCallback } from 'react';
import { removeWaiverCommand } from '../../../verdict/diagnostics/waive.ts';
import { waiverOf } from '../../../design/model/requirements/waivers.ts';
import { useEdit } from '../../platform/react/edit.ts';
import { useWorkspace } from '../../platform/react/workspace.tsx';
import type { ExplainedDiagnostic } from '../../store/assessment.ts';

/** Returns a function that removes the waiver of a problem, as one undo step. */
export function useRemoveWaiver(): (diagnostic: ExplainedDiagnostic) => void {
  const { document } = useWorkspace();
  const edit = useEdit();
  return useCallback(
    (diagnostic) => {
      const { topology } = document.getState();
      const waiver = waiverOf(topology.checks.waivers, diagnostic);
      if (waiver === undefined) return;
      edit(removeWaiverCommand(topology, waiver, diagnostic.texts.title));
    },
    [document, edit],
  );
}
