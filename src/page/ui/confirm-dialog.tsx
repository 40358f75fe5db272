import { useRef, type ReactElement, type ReactNode } from 'react';
import { Button } from './button.tsx';
import { Dialog } from './dialog.tsx';

export interface ConfirmDialogProps {
  open: boolean;
  title: string;
  /** What will happen, in one sentence. */
  text: ReactNode;
  confirmLabel: string;
  cancelLabel: string;
  /** Shows the confirm button as dangerous and focuses “Cancel”. */
  destructive?: boolean | undefined;
  onConfirm: () => void;
  /** Called for Cancel, Escape and a click outside the dialog. */
  onCancel: () => void;
  testId?: string | undefined;
}

/** Asks before an action that cannot easily be undone. */
export function ConfirmDialog({
  open,
  title,
  text,
  confirmLabel,
  cancelLabel,
  destructive = false,
  onConfirm,
  onCancel,
  testId,
}: ConfirmDialogProps): ReactElement {
  const cancel = useRef<HTMLButtonElement>(null);
  const confirm = useRef<HTMLButtonElement>(null);
  return (
    <Dialog
      open={open}
      onClose={onCancel}
      title={title}
      description={text}
      size="s"
      initialFocus={destructive ? cancel : confirm}
      testId={testId}
      footer={
        <>
          <Button ref={cancel} onClick={onCancel}>
            {cancelLabel}
          </Button>
          <Button ref={confirm} variant={destructive ? 'danger' : 'primary'} onClick={onConfirm}>
            {confirmLabel}
          </Button>
        </>
      }
    />
  );
}
