import type { ReactNode } from 'react';
import type { Analysis } from '../../../verdict/analysis/exact/analysis.ts';
import type { Verdict } from '../../../verdict/analysis/verdict.ts';
import { useTexts } from '../../platform/react/use-texts.ts';
import styles from './analysis.module.css';
import { Assumptions } from './assumptions.tsx';
import { ServicesTable } from './services-table.tsx';
import { texts } from './texts.ts';

export interface DowntimeProps {
  readonly analysis: Analysis | null;
  readonly verdict: Verdict | null;
  /** Whether the analysis is of an older state of the design. */
  readonly stale: boolean;
}

/** Availability of each service, and the assumptions behind it. */
export function Downtime({ analysis, verdict, stale }: DowntimeProps): ReactNode {
  const t = useTexts(texts);
  return (
    <div className={styles['columns']}>
      <div className={styles['aside']}>
        <div className={styles['notes']} data-stale={stale || undefined}>
          <ServicesTable analysis={analysis} />
        </div>
        <div className={styles['notes']}>
          <p className={styles['help']}>
            <strong>{t('downtime.model')}</strong> {t('downtime.modelText')}
          </p>
          <p className={styles['help']}>{t('downtime.sla')}</p>
        </div>
      </div>
      <div className={styles['main']}>
        <Assumptions verdict={verdict} />
      </div>
    </div>
  );
}
