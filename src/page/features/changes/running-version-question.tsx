import { History } from 'lucide-react';
import { useId, type ReactNode } from 'react';
import { useTexts } from '../../platform/react/use-texts.ts';
import { useSession, useText } from '../../platform/react/workspace.tsx';
import type { ShownComparison } from '../../store/comparison.ts';
import { Button } from '../../ui/button.tsx';
import styles from './changes.module.css';
import plan from './plan.module.css';
import { texts } from './texts.ts';

/** Asks which of `comparison.mayRun` the plan starts from. A wrong start would repeat finished steps. */
export function RunningVersionQuestion(props: { comparison: ShownComparison }): ReactNode {
  const t = useTexts(texts);
  const { say } = useText();
  const compare = useSession((state) => state.compare);
  const title = useId();
  const { mayRun = [], after } = props.comparison;
  return (
    <section className={styles['section']} aria-labelledby={title}>
      <strong id={title}>{t('plan.whichRuns')}</strong>
      <p className={styles['note']}>{t('plan.whichRunsText')}</p>
      {mayRun.map((before) => (
        <Button
          key={before.id}
          icon={History}
          className={plan['version']}
          onClick={({ currentTarget }) => {
            // The answer removes this button, so the tab's panel takes the focus.
            currentTarget.closest<HTMLElement>('[role=tabpanel]')?.focus();
            compare({ before, after, tab: 'steps' });
          }}
        >
          <span>{say(before.name)}</span>
        </Button>
      ))}
    </section>
  );
}
