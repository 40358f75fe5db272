import type { ReactNode } from 'react';
import type { Remark } from '../../../bundle/bundle.ts';
import { useText } from '../../platform/react/workspace.tsx';
import { useTexts } from '../../platform/react/use-texts.ts';
import { SeverityIcon } from '../../ui/severity-icon.tsx';
import styles from './configs.module.css';
import { texts } from './texts.ts';

export interface BundleNotesProps {
  readonly notes: readonly Remark[];
  readonly onOpen: (path: string) => void;
}

/** Number of paths shown per note. The rest is a count. */
const mostPaths = 3;

/** Lists what could not be written, with the affected files. */
export function BundleNotes({ notes, onOpen }: BundleNotesProps): ReactNode {
  const t = useTexts(texts);
  const { say } = useText();
  return (
    // A scrollable list must be reachable by keyboard.
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex
    <ul className={styles['notes']} aria-label={t('notesLabel')} tabIndex={0}>
      {notes.map(({ exporter, message, paths }, at) => (
        // oxlint-disable-next-line react/no-array-index-key -- notes have no identity but their place
        <li key={at}>
          <SeverityIcon severity="warning" label={t('warning')} />
          <span className={styles['noteText']}>
            {say(message)}
            {paths.length > 0 && (
              <span className={styles['paths']}>
                {paths.slice(0, mostPaths).map((path) => (
                  <button key={path} type="button" onClick={() => onOpen(path)}>
                    {path}
                  </button>
                ))}
                {paths.length > mostPaths && (
                  <span>{t('morePaths', { count: paths.length - mostPaths })}</span>
                )}
              </span>
            )}
          </span>
          <span className={styles['exporter']}>{exporter}</span>
        </li>
      ))}
    </ul>
  );
}
