import type { ReactNode } from 'react';
import { useAction } from '../../platform/react/actions.tsx';
import { useTexts } from '../../platform/react/use-texts.ts';
import { useSession, useText } from '../../platform/react/workspace.tsx';
import { Button } from '../../ui/button.tsx';
import { texts } from './texts.ts';
import styles from './verdict.module.css';

/**
 * Shows that the design misses its goal. If there is no repair, it is a button that opens the
 * search for other designs.
 */
export function MissedGoal(): ReactNode {
  const t = useTexts(texts);
  const { say } = useText();
  const goal = useSession((state) => state.assessment?.missedGoal);
  const find = useAction('find-design');
  const hasRepair = useSession((state) => Boolean(state.assessment?.remedy));
  if (goal === undefined) return null;
  const title = t('goal.is', { goal: say(goal) });
  return hasRepair ? (
    <span className={styles['quiet']} title={title}>
      {t('goal.missed')}
    </span>
  ) : (
    <Button
      size="s"
      className={styles['answer']}
      title={title}
      disabled={!find.enabled}
      onClick={find.run}
    >
      {t('goal.find')}
    </Button>
  );
}
