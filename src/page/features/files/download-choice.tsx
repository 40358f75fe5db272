import type { ReactNode } from 'react';
import { useTexts } from '../../platform/react/use-texts.ts';
import { useSession } from '../../platform/react/workspace.tsx';
import { SegmentedControl } from '../../ui/segmented-control.tsx';
import styles from './files.module.css';
import { texts } from './texts.ts';

/** Chooses which of the two zips the list shows and the button downloads. */
export function DownloadChoice(): ReactNode {
  const t = useTexts(texts);
  const chosen = useSession((state) => state.download);
  const set = useSession((state) => state.set);
  return (
    <div className={styles['download']}>
      <SegmentedControl
        label={t('download.label')}
        segments={(['configs', 'installer'] as const).map((value) => ({
          value,
          label: t(`download.${value}`),
        }))}
        value={chosen}
        onChange={(download) => set({ download })}
      />
    </div>
  );
}
