import { cherryPickChange } from '../../../design/diff/take-changes.ts';
import {
  localizedTexts,
  message,
  renderMessage,
  type Message,
} from '../../../design/model/message.ts';
import { newVersion } from '../../platform/storage/new-version.ts';
import type { Workspace } from '../../platform/react/workspace.tsx';
import { storageErrorMessage } from '../../platform/storage/storage-fault.ts';
import type { VersionStorage } from '../../platform/storage/version-storage.ts';
import type { ShownComparison } from '../../store/comparison.ts';
import { comparisonIn } from '../../store/mode.ts';
import { resolveComparison } from './use-compared.ts';

const texts = localizedTexts({
  accept: 'Accept the change to {name}',
  undo: 'Undo the change to {name}',
  acceptAll: 'Accept the changes from {name}',
  undoAll: 'Go back to {name}',
  beforeAccept: 'Before the changes from “{name}”',
  beforeUndo: 'Before restoring “{name}”',
  along:
    '{count} other {count|change was|changes were} included, because the changes depend on each other.',
  notKept:
    'The previous state could not be saved as a version ({error}). You can still restore it with Undo.',
});

export type ChangeDecision = 'accept' | 'undo';

/**
 * Accepts or undoes `change`, or all changes if it is omitted. Saves the design as a version before
 * the first decision that edits it. The last decision closes the comparison.
 */
export function acceptOrUndoChanges(
  { document, session }: Pick<Workspace, 'document' | 'session'>,
  versions: VersionStorage,
  decision: ChangeDecision,
  change?: { readonly key: string; readonly name: Message },
): void {
  const { notify, leave, enter, language } = session.getState();
  const comparison = comparisonIn(session.getState());
  if (comparison === null) return;
  const { designId, topology: design, dispatch } = document.getState();
  const { start, before, after } = resolveComparison(comparison, design);
  const accepts = decision === 'accept';
  const [target, source] = accepts ? [before, after] : [after, before];
  const side = accepts ? 'before' : 'after';
  const { name } = accepts ? comparison.after : comparison.before;
  const { topology, along, isAll } =
    change === undefined
      ? { topology: source, along: 0, isAll: true }
      : cherryPickChange(target, source, change.key);
  const label =
    change === undefined
      ? message(texts[`${decision}All`], { name })
      : message(texts[decision], { name: change.name });
  const isEdit = comparison[side].topology === null;
  if (isEdit) {
    const result = dispatch({ type: 'restore-version', label, topology });
    if (!result.ok) {
      notify('warning', result.reason);
      return;
    }
    if (!hasDecisionEditedDesign(comparison)) {
      const title = message(accepts ? texts.beforeAccept : texts.beforeUndo, { name });
      const words = { name: renderMessage(title, language), note: '', origin: 'restore' } as const;
      versions.add(newVersion(designId, design, words)).catch((error: unknown) => {
        notify('warning', message(texts.notKept, { error: storageErrorMessage(error) }));
      });
    }
  }
  if (along > 0) notify('info', message(texts.along, { count: along }));
  if (isAll) {
    leave('compare');
    return;
  }
  const decided = { label, previous: comparison, isEdit, start };
  const state = isEdit ? comparison[side] : { ...comparison[side], topology };
  enter({ kind: 'compare', comparison: { ...comparison, [side]: state, decided } });
}

function hasDecisionEditedDesign({ decided }: ShownComparison): boolean {
  return decided !== undefined && (decided.isEdit || hasDecisionEditedDesign(decided.previous));
}
