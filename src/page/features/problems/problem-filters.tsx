import { Wrench } from 'lucide-react';
import { useState, type ReactNode } from 'react';
import { severities } from '../../../verdict/diagnostics/diagnostic.ts';
import { useAction } from '../../platform/react/actions.tsx';
import { useTexts } from '../../platform/react/use-texts.ts';
import { Button } from '../../ui/button.tsx';
import { Checkbox } from '../../ui/checkbox.tsx';
import { SearchField } from '../../ui/search-field.tsx';
import { SegmentedControl } from '../../ui/segmented-control.tsx';
import { BareSelect } from '../../ui/select.tsx';
import { severityIcons } from '../../ui/severity-icon.tsx';
import { Tooltip } from '../../ui/tooltip.tsx';
import { VisuallyHidden } from '../../ui/visually-hidden.tsx';
import {
  categories,
  categoryOf,
  problemGroupings,
  hasSafeFix,
  type Filter,
  type Listed,
} from './problem-groups.ts';
import { useProblemsPanelState } from './panel-memory.ts';
import styles from './problems.module.css';
import { texts } from './texts.ts';

export interface FiltersProps {
  readonly all: readonly Listed[];
  /** Whether to hide the filters, because the list is short. */
  readonly plain: boolean;
}

/** Filters and grouping of the list, and the button that applies all safe fixes. */
export function ProblemFilters({ all, plain }: FiltersProps): ReactNode {
  const t = useTexts(texts);
  const { severity, category, fixableOnly, query, grouping, set } = useProblemsPanelState();
  const count = (test: (diagnostic: Listed['diagnostic']) => boolean): number =>
    all.filter(({ diagnostic }) => test(diagnostic)).length;
  const safe = count(hasSafeFix);
  // The button stays after its last use, so that the list below it does not jump.
  const [hadSafe, setHadSafe] = useState(false);
  if (!hadSafe && safe > 0) setHadSafe(true);
  if (plain) {
    return !hadSafe ? null : (
      <div className={styles['filters']}>
        <ApplySafeFixesButton safe={safe} />
      </div>
    );
  }
  const present = categories.filter(
    (each) => each === category || count(({ rule }) => categoryOf(rule) === each) > 0,
  );
  return (
    <div className={styles['filters']}>
      <SegmentedControl<Filter['severity']>
        label={t('filter')}
        size="s"
        value={severity}
        onChange={(value) => set({ severity: value })}
        segments={[
          { value: 'all', label: t('all', { count: all.length }) },
          ...severities.map((each) => {
            const found = count(({ severity: of }) => of === each);
            return {
              value: each,
              label: t(`severity.${each}`, { count: found }),
              icon: severityIcons[each],
              short: String(found),
            };
          }),
        ]}
      />
      <SearchField
        className={styles['search']}
        label={t('search')}
        value={query}
        onChange={(next) => set({ query: next })}
      />
      <div className={styles['choice']}>
        <BareSelect<Filter['category']>
          label={t('category')}
          size="s"
          value={category}
          onChange={(value) => set({ category: value })}
          options={[
            { value: 'all', label: t('allCategories') },
            ...present.map((each) => ({ value: each, label: t(`categories.${each}`) })),
          ]}
        />
      </div>
      <div className={styles['choice']}>
        <BareSelect
          label={t('groupBy')}
          size="s"
          value={grouping}
          onChange={(value) => set({ grouping: value })}
          options={problemGroupings.map((each) => ({ value: each, label: t(`grouping.${each}`) }))}
        />
      </div>
      <Checkbox
        label={t('fixableOnly')}
        checked={fixableOnly}
        onChange={(checked) => set({ fixableOnly: checked })}
      />
      <span className={styles['grow']} />
      <ApplySafeFixesButton safe={safe} />
    </div>
  );
}

/** The “Apply safe fixes” button. While disabled, it stays focusable and explains why. */
function ApplySafeFixesButton({ safe }: { safe: number }): ReactNode {
  const t = useTexts(texts);
  const { enabled, run, shortcut } = useAction('fix-all-safe');
  const why = t(safe === 0 ? 'fixAll.nothing' : 'fixAll.notNow');
  return (
    <Tooltip content={enabled ? t('fixAll.hint') : why} shortcut={enabled ? shortcut : undefined}>
      <Button
        size="s"
        icon={Wrench}
        aria-disabled={!enabled}
        className={enabled ? undefined : styles['unavailable']}
        onClick={() => enabled && run()}
      >
        {t('fixAll.button', { count: safe })}
        {!enabled && <VisuallyHidden>{why}</VisuallyHidden>}
      </Button>
    </Tooltip>
  );
}
