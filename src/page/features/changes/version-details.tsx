import { ChevronRight, Download, Trash2 } from 'lucide-react';
import { useState, type ReactNode } from 'react';
import { fileSlug } from '../../../format/slug.ts';
import { saveFile } from '../../platform/browser/files.ts';
import { useTexts } from '../../platform/react/use-texts.ts';
import type { StoredVersion } from '../../platform/storage/version-storage.ts';
import { Button } from '../../ui/button.tsx';
import { Failure } from '../../ui/failure.tsx';
import { TextField } from '../../ui/text-field.tsx';
import styles from './changes.module.css';
import { texts } from './texts.ts';
import { longest, type Versions } from './use-versions.ts';
import { useDesignTitle } from '../../platform/react/use-design-title.ts';

interface VersionDetailsProps {
  /** The version that is compared, if there is one. */
  readonly version: StoredVersion | undefined;
  readonly versions: Versions;
}

/** Renames, downloads or deletes a version. */
export function VersionDetails({ version, versions }: VersionDetailsProps): ReactNode {
  const t = useTexts(texts);
  const design = useDesignTitle();
  const [removed, setRemoved] = useState<StoredVersion | null>(null);
  const download = ({ name, text }: StoredVersion): void =>
    saveFile(`${fileSlug(`${design}-${name}`, 'version')}.topology.json`, text, 'application/json');
  return (
    <>
      {versions.problem !== null && <Failure>{versions.problem}</Failure>}
      {version !== undefined && (
        <details className={styles['version']}>
          <summary>
            <ChevronRight size={14} aria-hidden />
            <span>{version.note === '' ? t('version.edit') : version.note}</span>
          </summary>
          <div className={styles['form']}>
            <NameAndNoteFields key={version.id} version={version} onChange={versions.describe} />
            <div className={styles['buttons']}>
              <Button size="s" icon={Download} onClick={() => download(version)}>
                {t('version.download')}
              </Button>
              <Button
                size="s"
                icon={Trash2}
                onClick={() => {
                  versions.remove(version);
                  setRemoved(version);
                }}
              >
                {t('version.delete')}
              </Button>
            </div>
          </div>
        </details>
      )}
      {removed !== null && (
        <output className={styles['removed']}>
          <span>{t('version.wasDeleted', { name: removed.name })}</span>
          <Button
            size="s"
            ref={takeFocus}
            onClick={() => {
              versions.putBack(removed);
              setRemoved(null);
            }}
          >
            {t('version.putBack')}
          </Button>
        </output>
      )}
    </>
  );
}

/** Focuses “Undo” when it appears, because the focused “Delete” button is removed. */
function takeFocus(button: HTMLButtonElement | null): void {
  button?.focus();
}

/** Name and note, saved when the field loses the focus. */
function NameAndNoteFields(props: {
  version: StoredVersion;
  onChange: Versions['describe'];
}): ReactNode {
  const t = useTexts(texts);
  const { version, onChange } = props;
  const [name, setName] = useState(version.name);
  const [note, setNote] = useState(version.note);
  const commit = (): void => {
    const words = { name: name.trim() === '' ? version.name : name.trim(), note: note.trim() };
    setName(words.name);
    if (words.name !== version.name || words.note !== version.note) onChange(version, words);
  };
  return (
    <>
      <TextField
        label={t('version.name')}
        value={name}
        maxLength={longest.name}
        onChange={setName}
        onCommit={commit}
      />
      <TextField
        label={t('version.note')}
        rows={2}
        value={note}
        onChange={(text) => setNote(text.slice(0, longest.note))}
        onCommit={commit}
      />
    </>
  );
}
