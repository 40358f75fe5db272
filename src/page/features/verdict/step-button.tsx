import type { ReactNode } from 'react';
import type { Command } from '../../../design/commands/command.ts';
import type { Message } from '../../../design/model/message.ts';
import { markChosenPlaces } from '../../platform/react/addition.ts';
import { useEdit } from '../../platform/react/edit.ts';
import { useText, useWorkspace, useSession, useDocument } from '../../platform/react/workspace.tsx';
import { shownSize } from '../../store/open-panel.ts';
import { Button } from '../../ui/button.tsx';
import { testIds } from '../../ui/test-ids.ts';
import styles from './verdict.module.css';

interface StepButtonProps {
  readonly label: Message;
  readonly command: Command;
  readonly isMain?: boolean;
}

/** A button of the line that changes the design. */
export function StepButton({ label, command, isMain = false }: StepButtonProps): ReactNode {
  const { say } = useText();
  const workspace = useWorkspace();
  const edit = useEdit();
  // The screen has one blue button, and these panels have their own.
  const isNext = useSession((state) => (shownSize(state) ?? 'slim') === 'slim');
  const apply = (): void => {
    const { topology: before } = workspace.document.getState();
    if (!edit(command).ok) return;
    markChosenPlaces(workspace, before);
    workspace.session.getState().select([]);
  };
  return useDocument((state) => state.readOnly) ? null : (
    <Button
      size="s"
      variant={isMain && isNext ? 'primary' : 'default'}
      className={styles['answer']}
      data-testid={testIds.step}
      onClick={apply}
    >
      {say(label)}
    </Button>
  );
}
