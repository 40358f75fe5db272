import type { Command } from '../../../design/commands/command.ts';
import { pastedTopLevelIds } from '../../../design/commands/parts/plan-paste.ts';
import { runLongEdit } from '../../platform/react/long-edit.ts';
import type { Workspace } from '../../platform/react/workspace.tsx';

/** Applies a command that duplicates or pastes elements, and selects the copies. */
export function addAndSelectCopies(
  workspace: Pick<Workspace, 'document' | 'session'>,
  command: Command,
  onAdded?: () => void,
): Promise<void> {
  const { topology, dispatch } = workspace.document.getState();
  const { notify, select, requestView } = workspace.session.getState();
  const apply = (planned: Command): void => {
    const result = dispatch(planned);
    if (!result.ok) {
      notify('warning', result.reason);
      return;
    }
    onAdded?.();
    const made = pastedTopLevelIds(topology, result.topology);
    select(made);
    requestView('reveal', made);
  };
  const input = { topology, command };
  return runLongEdit(workspace, { job: 'command', input, planHere: () => command, apply });
}
