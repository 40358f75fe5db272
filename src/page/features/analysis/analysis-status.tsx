import { RotateCw, X } from 'lucide-react';
import { useTexts } from '../../platform/react/use-texts.ts';
import type { ReactNode } from 'react';
import { Button } from '../../ui/button.tsx';
import { Progress } from '../../ui/progress.tsx';
import styles from './analysis.module.css';
import type { AnalysisControl } from './use-analysis.ts';
import { texts } from './texts.ts';

export interface AnalysisStatusProps extends AnalysisControl {
  /** Whether some results are still older than the design. */
  readonly waiting: boolean;
}

/** Progress of the analysis, with a button to cancel it. The space is always reserved. */
export function AnalysisStatus({
  waiting,
  progress,
  cancelled,
  error,
  cancel,
  restart,
}: AnalysisStatusProps): ReactNode {
  const t = useTexts(texts);
  return (
    <div className={styles['status']}>
      {error !== null || cancelled ? (
        <>
          <output className={styles['statusText']}>
            {t(error === null ? 'status.cancelled' : 'status.failed')}
          </output>
          <Button size="s" icon={RotateCw} onClick={restart}>
            {t('status.again')}
          </Button>
        </>
      ) : (
        waiting &&
        progress !== null && (
          <div className={styles['running']}>
            <span className={styles['statusText']}>{t(`status.${progress.part}`)}</span>
            <Progress label={t(`status.${progress.part}`)} value={progress.share} />
            <Button size="s" icon={X} onClick={cancel}>
              {t('status.cancel')}
            </Button>
          </div>
        )
      )}
    </div>
  );
}
