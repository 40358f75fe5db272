import { useEffect, useRef, useState, type ReactElement } from 'react';
import { useDocument, useSession, useText, useWorkspace } from '../../platform/react/workspace.tsx';
import { versionLimits, type VersionStorage } from '../../platform/storage/version-storage.ts';
import { useStoredDesign } from '../../platform/react/use-stored-design.ts';
import { useTexts } from '../../platform/react/use-texts.ts';
import { announce } from '../../ui/announce.ts';
import { Button } from '../../ui/button.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { Failure } from '../../ui/failure.tsx';
import { TextField } from '../../ui/text-field.tsx';
import { suggestVersionName } from './suggest-version-name.ts';
import { longest, useVersions, type Versions } from './use-versions.ts';
import styles from './changes.module.css';
import { texts } from './texts.ts';

/** Saves the current design as a named version. */
export function SaveVersionDialog(props: { versions: VersionStorage }): ReactElement {
  const t = useTexts(texts);
  const set = useSession((state) => state.set);
  const { document } = useWorkspace();
  const versions = useVersions(props.versions);
  const suggested = useSuggestedVersionName(versions);
  const [typed, setTyped] = useState<string | null>(null);
  const [note, setNote] = useState('');
  const [problem, setProblem] = useState<string | null>(null);
  const [saving, setSaving] = useState(false);
  const field = useRef<HTMLInputElement>(null);
  const name = typed ?? suggested;
  // Select the suggested name, so that the user can type over it.
  useEffect(() => {
    if (typed === null) field.current?.select();
  }, [typed, suggested]);
  const close = (): void => set({ dialog: null });
  const save = async (): Promise<void> => {
    if (name.trim() === '' || saving) return;
    setSaving(true);
    const words = { name: name.trim(), note: note.trim() };
    const failure = await versions.keep(document.getState().topology, words);
    setSaving(false);
    setProblem(failure);
    if (failure !== null) return;
    announce(t('version.saved', { name: words.name }));
    close();
  };
  return (
    <Dialog
      size="s"
      onClose={close}
      title={t('version.saveTitle')}
      description={t('version.saveText', {
        byHand: versionLimits.byHand,
        automatic: versionLimits.automatic,
      })}
      initialFocus={field}
      footer={
        <>
          <Button onClick={close}>{t('version.cancel')}</Button>
          <Button
            variant="primary"
            disabled={name.trim() === '' || saving}
            onClick={() => void save()}
          >
            {t('version.saveIt')}
          </Button>
        </>
      }
    >
      <form
        className={styles['form']}
        onSubmit={(event) => {
          event.preventDefault();
          void save();
        }}
      >
        <TextField
          label={t('version.name')}
          inputRef={field}
          value={name}
          maxLength={longest.name}
          onChange={setTyped}
        />
        <TextField
          label={t('version.note')}
          labelNote={t('version.optional')}
          rows={3}
          value={note}
          onChange={(text) => setNote(text.slice(0, longest.note))}
        />
        {(problem ?? versions.problem) !== null && <Failure>{problem ?? versions.problem}</Failure>}
      </form>
    </Dialog>
  );
}

/** Suggests a name from the changes since the latest version, or since the design was opened. */
function useSuggestedVersionName({ list }: Versions): string {
  const t = useTexts(texts);
  const { language } = useText();
  const topology = useDocument((state) => state.topology);
  const opened = useDocument((state) => state.history.past[0]?.topology);
  const newest = list?.[0];
  const { topology: before } = useStoredDesign(newest);
  if (list === null || (newest !== undefined && before === null)) return '';
  const from = before ?? opened;
  const suggested = from === undefined ? '' : suggestVersionName(from, topology, language);
  return suggested === '' ? t('version.firstName', { number: list.length + 1 }) : suggested;
}
