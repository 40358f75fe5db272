import { useMemo, useState, type ReactNode } from 'react';
import type { NextChange } from '../../../verdict/advice/next-changes.ts';
import type { Verdict } from '../../../verdict/analysis/verdict.ts';
import { goalChangeId } from '../../../verdict/goal/goal.ts';
import { usePreview } from '../../platform/react/preview.ts';
import { useTexts } from '../../platform/react/use-texts.ts';
import { SegmentedControl } from '../../ui/segmented-control.tsx';
import styles from './analysis.module.css';
import { ChangeRow } from './change-row.tsx';
import { changeOrders, rankChanges, type ChangeOrder } from './rank-changes.ts';
import { texts } from './texts.ts';

export interface NextChangesProps {
  readonly changes: readonly NextChange[];
  readonly verdict: Verdict | null;
  /** Whether the suggestions are for an older state of the design. They then cannot be applied. */
  readonly stale: boolean;
}

/** Single edits that raise the availability of the API. The user can preview and apply them. */
export function NextChanges({ changes, verdict, stale }: NextChangesProps): ReactNode {
  const t = useTexts(texts);
  const [order, setOrder] = useState<ChangeOrder>('minutes');
  const [shown, setShown] = useState<string | null>(goalChangeId);
  const ranked = useMemo(() => rankChanges(changes, order), [changes, order]);
  const preview = stale ? undefined : changes.find(({ id }) => id === shown);

  usePreview(preview?.commands);

  if (changes.length === 0) return <p className={styles['quiet']}>{t('changes.none')}</p>;
  return (
    <div className={styles['main']}>
      <div className={styles['tools']}>
        <SegmentedControl<ChangeOrder>
          label={t('changes.order')}
          size="s"
          value={order}
          onChange={setOrder}
          segments={changeOrders.map((value) => ({ value, label: t(`changes.by.${value}`) }))}
        />
        <span className={styles['help']}>{t('changes.help')}</span>
      </div>
      <ol className={styles['changes']} aria-label={t('sections.next-changes')}>
        {ranked.map((change) => (
          <ChangeRow
            key={change.id}
            change={change}
            verdict={verdict}
            disabled={stale}
            open={preview?.id === change.id}
            onOpenChange={(open) => setShown(open ? change.id : null)}
          />
        ))}
      </ol>
    </div>
  );
}
