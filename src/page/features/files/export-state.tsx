import { X } from 'lucide-react';
import type { ReactNode } from 'react';
import type { KeptExport } from '../../platform/react/last-export.ts';
import { forgetExport } from '../../platform/react/last-export.ts';
import { useTexts } from '../../platform/react/use-texts.ts';
import { useTime } from '../../platform/react/use-time.ts';
import { IconButton } from '../../ui/icon-button.tsx';
import styles from './configs.module.css';
import { texts } from './texts.ts';

export interface ExportStateProps {
  /** Null if nothing was exported. Undefined while loading. */
  readonly kept: KeptExport | null | undefined;
  readonly isChanged: boolean;
}

/** Shows which export the change marks refer to. */
export function ExportState({ kept, isChanged }: ExportStateProps): ReactNode {
  const t = useTexts(texts);
  const date = useTime();
  if (kept === undefined) return <span className={styles['edit']} />;
  if (kept === null) {
    return (
      <span className={styles['edit']} title={t('neverExportedText')}>
        {t('neverExported')}
      </span>
    );
  }
  const text = t(isChanged ? 'since' : 'sinceNothing', { date: date(kept.exportedAt) });
  return (
    <span className={styles['exported']}>
      <span className={styles['edit']} title={text}>
        {text}
      </span>
      <IconButton
        icon={X}
        size="s"
        label={t('forget')}
        onClick={() => void forgetExport(kept.designId)}
      />
    </span>
  );
}
