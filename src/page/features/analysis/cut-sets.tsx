import { useState, type ReactNode } from 'react';
import type { Analysis } from '../../../verdict/analysis/exact/analysis.ts';
import { describeLimit } from '../../../verdict/analysis/exact/describe-cut-sets.ts';
import { useJob } from '../../platform/react/use-job.ts';
import { useDocument, useText } from '../../platform/react/workspace.tsx';
import { useTexts } from '../../platform/react/use-texts.ts';
import { Button } from '../../ui/button.tsx';
import { cx } from '../../ui/cx.ts';
import { SeverityIcon } from '../../ui/severity-icon.tsx';
import styles from './analysis.module.css';
import { GroupTable } from './group-table.tsx';
import { OrderPages, pageLength, type PageChoice } from './order-pages.tsx';
import { OrderTable } from './order-table.tsx';
import { texts } from './texts.ts';

/** Number of groups shown at first. */
const fewGroups = 40;

/**
 * Minimal cut sets: the smallest combinations of failures that take the API down. Similar ones
 * share a row.
 */
export function CutSetList({ analysis }: { analysis: Analysis }): ReactNode {
  const t = useTexts(texts);
  const { say } = useText();
  const { topology, revision } = useDocument(({ topology, revision }) => ({ topology, revision }));
  const [choice, setChoice] = useState<PageChoice | null>(null);
  const page = useJob('cutSets', choice && { revision, topology, ...choice, most: pageLength });
  const { cutSets, limits } = analysis;
  const bounded = cutSets.completeUpTo !== null;
  return (
    <div className={cx(styles['columns'], styles['slim'])}>
      <div className={styles['aside']}>
        <OrderTable
          cutSets={cutSets}
          open={choice?.order ?? null}
          // If not all cut sets could be counted, they cannot be listed either.
          onOpen={bounded ? undefined : (order) => setChoice({ order, skip: 0 })}
        />
        {bounded && (
          <p className={styles['limit']}>
            <SeverityIcon severity="warning" size={14} />
            <span>
              {t('cutSets.completeUpTo', { count: cutSets.completeUpTo ?? 0 })}{' '}
              {limits
                .filter((limit) => limit !== 'availability-budget')
                .map((limit) => say(describeLimit(limit)))
                .join(' ')}
            </span>
          </p>
        )}
        <p className={styles['help']}>{t('cutSets.help')}</p>
      </div>
      <div className={styles['main']}>
        {choice === null ? (
          <SmallestSets analysis={analysis} />
        ) : (
          <OrderPages
            choice={choice}
            page={page.result}
            error={page.error}
            count={cutSets.countByOrder[choice.order - 1] ?? 0n}
            onChoose={setChoice}
          />
        )}
      </div>
    </div>
  );
}

function SmallestSets({ analysis }: { analysis: Analysis }): ReactNode {
  const t = useTexts(texts);
  const [all, setAll] = useState(false);
  const { cutSets, groups } = analysis;
  if (groups.length === 0) {
    const nothing = cutSets.countByOrder.length === 0 && cutSets.completeUpTo === null;
    return (
      <p className={styles['quiet']}>{t(nothing ? 'cutSets.nothing' : 'cutSets.notGrouped')}</p>
    );
  }
  const shown = all ? groups : groups.slice(0, fewGroups);
  const listed = groups.reduce((most, { order }) => Math.max(most, order), 0);
  const more = cutSets.countByOrder.some((count, at) => at >= listed && count > 0n);
  return (
    <>
      <GroupTable caption={t('cutSets.caption')} groups={shown} />
      {more && <p className={styles['quiet']}>{t('cutSets.counted')}</p>}
      {shown.length < groups.length && (
        <Button size="s" onClick={() => setAll(true)}>
          {t('showAll', { count: groups.length })}
        </Button>
      )}
    </>
  );
}
