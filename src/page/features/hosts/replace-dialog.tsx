import { useMemo, useRef, type ReactNode } from 'react';
import { planReplaceWord } from '../../../design/commands/series/replace-word.ts';
import type { TextTable } from '../../../locales/text-table.ts';
import { useEdit } from '../../platform/react/edit.ts';
import { runLongEdit } from '../../platform/react/long-edit.ts';
import { useTexts } from '../../platform/react/use-texts.ts';
import {
  useSession,
  useText,
  useTopologyIndex,
  useWorkspace,
} from '../../platform/react/workspace.tsx';
import { dialogData } from '../../store/open-dialog.ts';
import { announce } from '../../ui/announce.ts';
import { Button } from '../../ui/button.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import styles from './replace.module.css';

const texts = {
  title: 'Replace “{from}” with “{to}”',
  what: 'Setting',
  before: 'Before',
  after: 'After',
  cancel: 'Cancel',
  replace: 'Replace {count} {count|value|values}',
  done: 'Replaced {count} {count|value|values}.',
} satisfies TextTable;

/** Lists the values in which one word would be replaced, and replaces it in one undo step. */
export function ReplaceDialog(): ReactNode {
  const t = useTexts(texts);
  const { say } = useText();
  const set = useSession((state) => state.set);
  const { from = '', to = '' } = useSession(({ dialog }) => dialogData(dialog, 'replace')) ?? {};
  const index = useTopologyIndex();
  const { changes, unchanged, command } = useMemo(
    () => planReplaceWord(index, { from, to }),
    [index, from, to],
  );
  const workspace = useWorkspace();
  const edit = useEdit();
  const confirm = useRef<HTMLButtonElement>(null);
  const count = changes.length;
  const close = (): void => set({ dialog: null });
  const replace = (): void => {
    void runLongEdit(workspace, {
      job: 'command',
      input: { topology: index.topology, command },
      planHere: () => command,
      apply: (planned) => {
        if (edit(planned).ok) announce(t('done', { count }));
      },
    });
    close();
  };
  return (
    <Dialog
      size="l"
      title={t('title', { from, to })}
      description={unchanged.map(say).join(' ')}
      onClose={close}
      initialFocus={confirm}
      footer={
        <>
          <Button onClick={close}>{t('cancel')}</Button>
          <Button ref={confirm} variant="primary" disabled={count === 0} onClick={replace}>
            {t('replace', { count })}
          </Button>
        </>
      }
    >
      {/* oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- the keyboard must scroll it */}
      <table className={styles['changes']} aria-label={t('title', { from, to })} tabIndex={0}>
        <thead>
          <tr>
            <th scope="col">{t('what')}</th>
            <th scope="col">{t('before')}</th>
            <th scope="col">{t('after')}</th>
          </tr>
        </thead>
        <tbody>
          {changes.map(({ kind, before, after }, at) => (
            // oxlint-disable-next-line react/no-array-index-key -- two values can be equal
            <tr key={at}>
              <th scope="row">{say(kind)}</th>
              <td>{before}</td>
              <td>{after}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </Dialog>
  );
}
