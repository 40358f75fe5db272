import type { ReactNode } from 'react';
import { useTexts } from '../../platform/react/use-texts.ts';
import { useSession } from '../../platform/react/workspace.tsx';
import { Checkbox } from '../../ui/checkbox.tsx';
import styles from './files.module.css';
import { texts } from './texts.ts';

/** Adds `collect.sh` and the files for other installers to the list and to the zip. */
export function ExtrasCheckbox(): ReactNode {
  const t = useTexts(texts);
  const checked = useSession((state) => state.zipHasExtras);
  const set = useSession((state) => state.set);
  return (
    <div className={styles['extras']}>
      <Checkbox
        label={t('list.extras')}
        hint={t('list.extrasHint')}
        checked={checked}
        onChange={(zipHasExtras) => set({ zipHasExtras })}
      />
    </div>
  );
}
