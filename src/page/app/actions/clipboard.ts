import { copySelectedElements, isEmptyCopy } from '../../../design/commands/parts/copy-part.ts';
import { planDuplicate } from '../../../design/commands/parts/plan-paste.ts';
import { localizedTexts, message } from '../../../design/model/message.ts';
import type { CopiedPart } from '../../../design/model/copied-part.ts';
import { serialiseCopiedSelection } from '../../../design/persistence/write-part.ts';
import { writeClipboard } from '../../platform/browser/clipboard.ts';
import { deleteElements } from '../../platform/react/edit.ts';
import { topologyIndex, type Workspace } from '../../platform/react/workspace.tsx';
import { existingIds } from '../../store/membership.ts';
import { serviceWithId } from '../../../design/services/services.ts';
import { addAndSelectCopies } from './add-copies.ts';

const texts = localizedTexts({
  notWritten: 'The browser blocked copying. Press Ctrl/Cmd+C (or X) on the canvas instead.',
  notRead:
    'The browser blocked access to the clipboard. Press Ctrl/Cmd+V on the canvas instead, or allow clipboard access in the site settings.',
  copied: '{count} {count|element|elements} copied.',
});

/** The selected part of the design. Undefined if nothing in it can be copied. */
function copiableSelection({ document, session }: Workspace): CopiedPart | undefined {
  const { topology } = document.getState();
  const index = topologyIndex(topology);
  const ids = existingIds(topology, session.getState().selection);
  const part = copySelectedElements(index, ids);
  return isEmptyCopy(part) ? undefined : part;
}

/** The selection as clipboard text. Undefined if nothing in it can be copied. */
export function selectionAsClipboardText(workspace: Workspace): string | undefined {
  const part = copiableSelection(workspace);
  return part === undefined ? undefined : serialiseCopiedSelection(part);
}

/**
 * Deletes the selection and stores the design before the cut, to restore the links when the text is
 * pasted.
 */
export function finishCut(workspace: Workspace, text: string): void {
  const { topology } = workspace.document.getState();
  const { selection, set } = workspace.session.getState();
  set({ cut: { text, from: topology } });
  // A service is copied only as part of its host.
  const index = topologyIndex(topology);
  deleteElements(
    workspace,
    [...selection].filter((id) => !serviceWithId(index, id)),
  );
}

/** Copies the selection and returns its text. Undefined if nothing was copied. */
export async function copySelection(workspace: Workspace): Promise<string | undefined> {
  const part = copiableSelection(workspace);
  if (part === undefined) return undefined;
  const { notify } = workspace.session.getState();
  const text = serialiseCopiedSelection(part);
  try {
    await writeClipboard(text);
    const { hosts, components, endpoints, failureDomains } = part.topology;
    const count = hosts.length + components.length + endpoints.length + failureDomains.length;
    notify('ok', message(texts.copied, { count }));
    return text;
  } catch {
    notify('warning', message(texts.notWritten));
    return undefined;
  }
}

export async function pasteFromClipboard(workspace: Workspace): Promise<void> {
  let text: string;
  try {
    text = await navigator.clipboard.readText();
  } catch {
    workspace.session.getState().notify('warning', message(texts.notRead));
    return;
  }
  const { pasteText } = await import('../opening/paste-text.ts');
  await pasteText(workspace, text);
}

export async function duplicateSelection(workspace: Workspace): Promise<void> {
  const { topology } = workspace.document.getState();
  const ids = existingIds(topology, workspace.session.getState().selection);
  const command = planDuplicate(topologyIndex(topology), ids);
  if (command !== undefined) await addAndSelectCopies(workspace, command);
}
