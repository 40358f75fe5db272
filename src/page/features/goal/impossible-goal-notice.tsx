import type { ReactElement } from 'react';
import type { GoalAnswer } from '../../../advice/goal/answer.ts';
import type { Goal } from '../../../advice/goal/goal.ts';
import { DesignPicture } from '../../platform/react/design-picture.tsx';
import { useText } from '../../platform/react/workspace.tsx';
import { useTexts } from '../../platform/react/use-texts.ts';
import { Button } from '../../ui/button.tsx';
import styles from './goal.module.css';
import { texts } from './texts.ts';

interface NoDesignProps {
  readonly impossible: GoalAnswer['impossible'] & {};
  readonly onChange: (goal: Goal) => void;
}

/** Why nothing fits, and the changes of the goal that help, as buttons. */
export function ImpossibleGoalNotice({ impossible, onChange }: NoDesignProps): ReactElement {
  const t = useTexts(texts);
  const { say } = useText();
  const { proof, reason, remedies } = impossible;
  const failed = proof?.design.failureDomains.find(({ id }) => id === proof.failed);
  const first = remedies.find(({ goal }) => goal !== undefined);
  return (
    <div className={styles['none']}>
      {proof !== undefined && (
        <DesignPicture
          topology={proof.design}
          className={styles['picture']}
          marked={new Set([proof.failed])}
          label={t('proof', { zone: failed?.name ?? '' })}
        />
      )}
      <div className={styles['words']}>
        <p>{say(reason)}</p>
        <div className={styles['remedies']}>
          {remedies.map(
            ({ label, goal }) =>
              goal !== undefined && (
                <Button
                  key={label.text.en}
                  variant={goal === first?.goal ? 'primary' : 'default'}
                  onClick={() => onChange(goal)}
                >
                  {say(label)}
                </Button>
              ),
          )}
        </div>
        {remedies.map(
          ({ label, goal }) =>
            goal === undefined && (
              <small key={label.text.en}>{t('or', { what: say(label) })}</small>
            ),
        )}
      </div>
    </div>
  );
}
