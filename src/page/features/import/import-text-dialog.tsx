import { useState, type ReactNode } from 'react';
import { mayListHosts, whyNoHostList } from '../../../design/lists/read-table.ts';
import type { ImportFailure } from '../../../import/importer.ts';
import { candidatesOf, hasKnownFormat, readAnyFile } from '../../../import/open/read-any-file.ts';
import { useSession, useText } from '../../platform/react/workspace.tsx';
import { useTexts } from '../../platform/react/use-texts.ts';
import { Button } from '../../ui/button.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { TextField } from '../../ui/text-field.tsx';
import styles from './import.module.css';
import { texts } from './texts.ts';

/** A dialog for pasting a text or link to import. An error is shown with its line and column. */
export function ImportTextDialog({ onText }: { onText: (text: string) => void }): ReactNode {
  const t = useTexts(texts);
  const { say } = useText();
  const set = useSession((state) => state.set);
  const onClose = (): void => set({ dialog: null });
  const [text, setText] = useState('');
  const [error, setError] = useState<ImportFailure | 'none' | null>(null);
  const [reading, setReading] = useState(false);
  const read = async (): Promise<void> => {
    setReading(true);
    setError(null);
    const problem = await importErrorOf(text, t('pasted'));
    setReading(false);
    setError(problem);
    if (problem !== null) return;
    onClose();
    onText(text);
  };
  const errorText = (): string | undefined => {
    if (error === null) return undefined;
    if (error === 'none') return t('noDiagram');
    const { message, line, column } = error;
    return line === undefined
      ? say(message)
      : `${t('place', { line, column: column ?? 1 })} ${say(message)}`;
  };
  return (
    <Dialog
      size="l"
      onClose={onClose}
      title={t('sourceTitle')}
      description={t('sourceDescription')}
      footer={
        <>
          <Button onClick={onClose}>{t('cancel')}</Button>
          <Button
            variant="primary"
            disabled={text.trim() === '' || reading}
            onClick={() => void read()}
          >
            {reading ? t('reading') : t('read')}
          </Button>
        </>
      }
    >
      <div className={styles['source']}>
        <TextField
          label={t('sourceText')}
          hint={t('sourceHint')}
          error={errorText()}
          value={text}
          onChange={setText}
          rows={14}
          mono
        />
      </div>
    </Dialog>
  );
}

/** Why a text gives no design. Null if it gives one, or can be corrected until it does. */
async function importErrorOf(given: string, name: string): Promise<ImportFailure | 'none' | null> {
  // Copied text often lacks the final line break, which some programs require.
  const text = `${given.trimEnd()}\n`;
  if (!hasKnownFormat(text, '')) {
    const message = whyNoHostList(text);
    return message ? { message } : mayListHosts(text) ? null : 'none';
  }
  const reading = await readAnyFile(new TextEncoder().encode(text), name);
  if (!reading.ok) return { message: reading.message };
  const candidates = await candidatesOf(reading, name);
  if (candidates.some(({ result, needsChoice }) => result.design ?? needsChoice)) return null;
  const first = candidates[0]?.result;
  return first?.ok === false ? first.failure : 'none';
}
