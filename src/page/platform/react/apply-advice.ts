import type { Command } from '../../../design/commands/command.ts';
import { message, type Localized } from '../../../design/model/message.ts';
import type { Repair } from '../../../advice/advise.ts';
import { asSentences } from '../../../verdict/statement/statement.ts';
import { markHostsAutoPlaced } from './addition.ts';
import { useEdit } from './edit.ts';
import { useWorkspace } from './workspace.tsx';

const done: Localized = { en: 'Repair applied: {changes}' };

interface Advice {
  readonly command: Command;
  /** The repair that the command makes, if it is one. */
  readonly repair?: Repair | undefined;
}

/** Returns a function that applies an edit that the verdict offers, as one undo step. */
export function useApplyAdvice(): (advice: Advice) => void {
  const workspace = useWorkspace();
  const edit = useEdit();
  return ({ command, repair }) => {
    const { topology: before } = workspace.document.getState();
    const { leave, select, notify } = workspace.session.getState();
    leave('preview');
    if (!edit(command).ok) return;
    markHostsAutoPlaced(workspace, before);
    select([]);
    // Lists the changes in a notification too, because touch screens show no tooltip.
    if (repair !== undefined)
      notify('info', message(done, { changes: asSentences([...repair.moves, ...repair.cost]) }));
  };
}
