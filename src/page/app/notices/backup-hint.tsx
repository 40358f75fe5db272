import { useEffect } from 'react';
import { hasContent } from '../../../design/model/has-content.ts';
import { requestPersistenceQuietly } from '../../platform/storage/design-storage.ts';
import { isSafari } from '../../platform/browser/is-safari.ts';
import { useActions } from '../../platform/react/actions.tsx';
import { useSession, useWorkspace, type Workspace } from '../../platform/react/workspace.tsx';
import { useTexts } from '../../platform/react/use-texts.ts';
import { backupInterval } from '../../store/preferences-store.ts';
import { useToasts } from '../../ui/toast.tsx';
import { storageTexts } from '../saving/storage-texts.ts';

/** Milliseconds of work after which a backup is recommended. */
const backupDelay = 10 * 60_000;
/**
 * Milliseconds of work before a backup is recommended in Safari, which deletes the designs of a
 * user who does not return within a week.
 */
const safariBackupDelay = 60_000;

/**
 * Recommends a backup from time to time, if the design is in no file and the browser may delete its
 * storage.
 */
export function BackupHint(): null {
  const t = useTexts(storageTexts);
  const toasts = useToasts();
  const workspace = useWorkspace();
  const saveFile = useActions()['save-file'];
  const inBrowserOnly = useSession(({ saveState, disk }) => saveState === 'saved' && disk === null);
  useEffect(() => {
    const work = isSafari() ? safariBackupDelay : backupDelay;
    if (!inBrowserOnly || !isBackupDue(workspace, Date.now(), work)) return;
    void requestPersistenceQuietly().then((promised) => {
      if (promised) return;
      toasts.show({
        id: 'backup',
        severity: 'info',
        title: t('backup.title'),
        text: t(isSafari() ? 'backup.inSafari' : 'backup.text'),
        action: { label: t('backup.save'), onSelect: () => void saveFile.run(workspace) },
        duration: 0,
        canWait: true,
      });
    });
  }, [inBrowserOnly, workspace, saveFile, toasts, t]);
  return null;
}

/**
 * Whether to recommend a backup now. The first reminder is due after `work` milliseconds, and each
 * reminder schedules the next.
 */
export function isBackupDue(
  { document, preferences }: Workspace,
  now: number,
  work: number,
): boolean {
  if (!hasContent(document.getState().topology)) return false;
  const { backupDue, set } = preferences.getState();
  const due = backupDue !== null && now >= backupDue;
  if (due) set({ backupDue: now + backupInterval });
  else if (backupDue === null) set({ backupDue: now + work });
  return due;
}
