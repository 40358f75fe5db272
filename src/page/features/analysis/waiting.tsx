import { Activity, CircleX } from 'lucide-react';
import { useTexts } from '../../platform/react/use-texts.ts';
import type { ReactNode } from 'react';
import { EmptyState } from '../../ui/empty-state.tsx';
import { Spinner } from '../../ui/spinner.tsx';
import styles from './analysis.module.css';
import { texts } from './texts.ts';

/** Why no result will come. */
export interface Ended {
  readonly cancelled: boolean;
  readonly error: string | null;
}

/** Shown until the first result arrives. */
export function Waiting({ cancelled, error }: Ended): ReactNode {
  const t = useTexts(texts);
  if (error !== null) {
    return (
      <EmptyState icon={CircleX} title={t('status.failed')} text={t('failedText', { error })} />
    );
  }
  if (cancelled) {
    return <EmptyState icon={Activity} title={t('status.cancelled')} text={t('cancelledText')} />;
  }
  return (
    <div className={styles['waiting']}>
      <Spinner label={t('status.analysis')} showLabel />
    </div>
  );
}
