import type { Workspace } from '../../platform/react/workspace.tsx';
import { hasSameAssessment } from '../../store/has-same-assessment.ts';

/**
 * Ends the acceptances that an edit has made needless, inside the undo step of that edit. The store
 * cannot do this at once, because the verdict arrives later from a worker. Returns a function that
 * unsubscribes.
 */
export function endAcceptancesAfterEdits({
  document,
  session,
}: Pick<Workspace, 'document' | 'session'>): () => void {
  /** The revision after the last edit that can change the verdict, until another change follows. */
  let editedAt = Infinity;
  const stops = [
    document.subscribe((now, was) => {
      if (now.revision === was.revision) return;
      if (!now.isEdited) editedAt = Infinity;
      else if (!hasSameAssessment(was.topology, now.topology)) editedAt = now.revision;
    }),
    session.subscribe(({ assessment }) => {
      if (assessment === null || assessment.revision < editedAt) return;
      editedAt = Infinity;
      document.getState().amend(assessment.endsAcceptances ?? []);
    }),
  ];
  return () => {
    for (const stop of stops) stop();
  };
}
