import { useRef, type ReactElement } from 'react';
import type { DesignStorage } from '../../platform/storage/design-storage.ts';
import { useSession, useWorkspace } from '../../platform/react/workspace.tsx';
import { readStoredDesign } from '../../platform/storage/stored-design.ts';
import { useTexts } from '../../platform/react/use-texts.ts';
import { Button } from '../../ui/button.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { showDesign } from '../opening/open-design.ts';
import { storageTexts } from './storage-texts.ts';
import { useDesignTitle } from '../../platform/react/use-design-title.ts';
import { isDefaultDesignName } from '../../../picture/design-title.ts';

/**
 * Resolves a conflict: two tabs changed the same design, so the user must choose one. Both are
 * already saved, so closing the dialog loses nothing.
 */
export function EditConflictDialog({ storage }: { storage: DesignStorage }): ReactElement {
  const t = useTexts(storageTexts);
  const { document, session } = useWorkspace();
  const conflictOriginal = useSession((state) => state.conflictOriginal);
  const first = useRef<HTMLButtonElement>(null);
  const name = useDesignTitle();
  const keepMine = (): void => {
    session.getState().set({ dialog: null, conflictOriginal: null });
    if (isDefaultDesignName(document.getState().topology.metadata.name)) return;
    const patch = { name: t('parted.copyOf', { name: name.slice(0, 480) }) };
    document.getState().dispatch({ type: 'update-settings', part: 'metadata', patch });
  };
  const takeTheirs = async (): Promise<void> => {
    const mine = document.getState().designId;
    const theirs = await storage.load(conflictOriginal ?? '');
    const reading = theirs && (await readStoredDesign(theirs));
    if (theirs === undefined || reading?.ok !== true) {
      keepMine();
      if (reading?.ok === false) session.getState().notify('error', reading.message);
      return;
    }
    showDesign(document, session, theirs.id, reading.topology);
    session.getState().set({ conflictOriginal: null });
    await storage.change(mine, (design) => ({ ...design, trashedAt: Date.now() }));
  };
  return (
    <Dialog
      size="s"
      onClose={keepMine}
      title={t('parted.title')}
      description={t('parted.text', { name })}
      initialFocus={first}
      footer={
        <>
          <Button onClick={() => void takeTheirs().catch(keepMine)}>{t('parted.theirs')}</Button>
          <Button ref={first} variant="primary" onClick={keepMine}>
            {t('parted.mine')}
          </Button>
        </>
      }
    />
  );
}
