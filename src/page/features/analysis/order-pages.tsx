import { ChevronLeft, ChevronRight } from 'lucide-react';
import type { ReactNode } from 'react';
import type { CutSetPage } from '../../platform/jobs/analysis.ts';
import { useText } from '../../platform/react/workspace.tsx';
import { useTexts } from '../../platform/react/use-texts.ts';
import { Button } from '../../ui/button.tsx';
import { IconButton } from '../../ui/icon-button.tsx';
import { Spinner } from '../../ui/spinner.tsx';
import styles from './analysis.module.css';
import { formatCount } from './format-count.ts';
import { GroupTable } from './group-table.tsx';
import { texts } from './texts.ts';

/** Cut sets per page. */
export const pageLength = 500;

export interface PageChoice {
  readonly order: number;
  /** Number of cut sets on earlier pages. */
  readonly skip: number;
}

interface OrderPagesProps {
  readonly choice: PageChoice;
  /** Null while it is loading. */
  readonly page: CutSetPage | null;
  readonly error: string | null;
  readonly count: bigint;
  readonly onChoose: (choice: PageChoice | null) => void;
}

/** All minimal cut sets of one order, page by page. */
export function OrderPages(props: OrderPagesProps): ReactNode {
  const { choice, page, error, count, onChoose } = props;
  const { order, skip } = choice;
  const t = useTexts(texts);
  const { language } = useText();
  const total = formatCount(count, language);
  const first = skip + 1;
  const last = skip + (page?.sets ?? 0);
  const place = t('cutSets.page', {
    first: first.toLocaleString(language),
    last: last.toLocaleString(language),
    total,
  });
  return (
    <>
      <div className={styles['pages']}>
        <Button size="s" onClick={() => onChoose(null)}>
          {t('cutSets.smallest')}
        </Button>
        {page !== null && page.groups !== null && (
          <>
            <IconButton
              icon={ChevronLeft}
              size="s"
              label={t('cutSets.previous', { count: pageLength })}
              disabled={skip === 0}
              onClick={() => onChoose({ order, skip: Math.max(0, skip - pageLength) })}
            />
            <span className={styles['quiet']} aria-live="polite">
              {place}
            </span>
            <IconButton
              icon={ChevronRight}
              size="s"
              label={t('cutSets.next', { count: pageLength })}
              disabled={BigInt(last) >= count}
              onClick={() => onChoose({ order, skip: last })}
            />
          </>
        )}
      </div>
      {error !== null ? (
        <p className={styles['limit']} role="alert">
          {t('failedText', { error })}
        </p>
      ) : page === null ? (
        <Spinner label={t('cutSets.listing')} showLabel />
      ) : page.groups === null ? (
        <p className={styles['quiet']}>{t('cutSets.notListed')}</p>
      ) : (
        <GroupTable caption={t('cutSets.ofOrder', { order })} groups={page.groups} />
      )}
    </>
  );
}
