import { useRef, useState, type ReactElement } from 'react';
import { useSession, useText } from '../../platform/react/workspace.tsx';
import { useTexts } from '../../platform/react/use-texts.ts';
import { Button } from '../../ui/button.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { diskErrorMessage } from '../../platform/disk/disk-error-message.ts';
import type { Disk } from './disk-sync.ts';
import { texts } from '../texts.ts';

/**
 * Lets the user choose between the design and its file: both were changed, or the file cannot be
 * read, edited or reached.
 */
export function DiskChangedDialog({ disk }: { disk: Disk | null }): ReactElement {
  const t = useTexts(texts);
  const { say } = useText();
  const { file = '', state, reason } = useSession((session) => session.disk) ?? {};
  const set = useSession((session) => session.set);
  const [problem, setProblem] = useState<string | null>(null);
  const first = useRef<HTMLButtonElement>(null);
  const close = (): void => set({ dialog: null });
  const resolveConflict = async (choice: 'mine' | 'theirs'): Promise<void> => {
    const reading = await disk?.settle(choice);
    if (choice === 'theirs' && reading?.ok === false) setProblem(say(reading.message));
    else close();
  };
  const keepBoth = async (): Promise<void> => {
    if ((await disk?.saveAs()) === true) close();
  };
  const showErrorOf = (act: Promise<void>): void => {
    act.catch((error: unknown) => setProblem(say(diskErrorMessage(error))));
  };
  const [title, text] = ((): [string, string] => {
    if (state === 'gone') return [t('disk.gone', { file }), t('diskGone.text')];
    if (state === 'closed') return [t('disk.closed', { file }), t('diskClosed')];
    if (reason === undefined) return [t('diskChanged.title', { file }), t('diskChanged.text')];
    const why = { reason: say(reason) };
    return state === 'refused'
      ? [t('disk.refused', { file }), t('diskRefused', why)]
      : [t('diskUnreadable.title', { file }), t('diskUnreadable.text', why)];
  })();
  return (
    <Dialog
      size="s"
      onClose={close}
      title={title}
      description={text}
      initialFocus={first}
      footer={
        <>
          {state === 'changed' && (
            <Button onClick={() => showErrorOf(resolveConflict('theirs'))}>
              {t('diskChanged.theirs')}
            </Button>
          )}
          {state !== 'closed' && state !== 'refused' && (
            <Button onClick={() => showErrorOf(resolveConflict('mine'))}>
              {t(state === 'gone' ? 'diskGone.create' : 'diskChanged.mine')}
            </Button>
          )}
          <Button ref={first} variant="primary" onClick={() => showErrorOf(keepBoth())}>
            {t('diskChanged.both')}
          </Button>
        </>
      }
    >
      {problem === null ? undefined : <p role="alert">{problem}</p>}
    </Dialog>
  );
}
