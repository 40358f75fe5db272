import { ChevronRight, Download, Trash2 } from 'lucide-react';
import { useState, type ReactNode } from 'react';
import { fileSlug } from '../../../format/slug.ts';
import { saveFile } from '../../platform/browser/files.ts';
import { DraftField, nameNeeded } from '../../fields/draft-field.tsx';
import { useTexts } from '../../platform/react/use-texts.ts';
import type { StoredVersion } from '../../platform/storage/version-storage.ts';
import { Button } from '../../ui/button.tsx';
import { Failure } from '../../ui/failure.tsx';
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

/** The name and the note of a saved version. */
function NameAndNoteFields(props: {
  version: StoredVersion;
  onChange: Versions['describe'];
}): ReactNode {
  const t = useTexts(texts);
  const { version, onChange } = props;
  // Holds the committed words, because `version` follows only after the storage has them.
  const [words, setWords] = useState({ name: version.name, note: version.note });
  const write = (next: typeof words): undefined => {
    setWords(next);
    if (next.name !== words.name || next.note !== words.note) onChange(version, next);
  };
  return (
    <>
      <DraftField
        label={t('version.name')}
        value={words.name}
        maxLength={longest.name}
        write={(name) => (name === '' ? nameNeeded : write({ ...words, name }))}
      />
      <DraftField
        label={t('version.note')}
        rows={2}
        value={words.note}
        maxLength={longest.note}
        write={(note) => write({ ...words, note })}
      />
    </>
  );
}
