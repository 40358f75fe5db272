import { X } from 'lucide-react';
import { useRef, type ReactElement } from 'react';
import type { Goal } from '../../../advice/goal/goal.ts';
import { useCloseOnBack } from '../../platform/react/use-close-on-back.ts';
import { useJob } from '../../platform/react/use-job.ts';
import { useSession, useText } from '../../platform/react/workspace.tsx';
import { useTexts } from '../../platform/react/use-texts.ts';
import { FullWindow } from '../../ui/full-window.tsx';
import { IconButton } from '../../ui/icon-button.tsx';
import { SuggestedDesignList } from './answer.tsx';
import styles from './goal.module.css';
import { ImpossibleGoalNotice } from './impossible-goal-notice.tsx';
import { GoalQuestions } from './questions.tsx';
import { texts } from './texts.ts';
import { useGoalAnswers } from './use-goal-answers.ts';

/** Asks what the control plane must survive, and shows the smallest designs that do. */
export function GoalDialog(): ReactElement {
  const t = useTexts(texts);
  const { say } = useText();
  const set = useSession((state) => state.set);
  const close = (): void => set({ dialog: null });
  useCloseOnBack(close);
  const [{ goal, hostList }, answerWith] = useGoalAnswers();
  const setGoal = (next: Goal): void => answerWith({ goal: next });
  const { latest, error } = useJob('designs', goal);
  const result = useRef<HTMLElement>(null);
  // Shows the previous result until the new one is computed, so that the layout does not jump.
  const answer = latest?.result;
  const heading = answer === undefined ? t('computing') : say(answer.heading);
  return (
    <FullWindow title={t('title')} onClose={close}>
      <div className={styles['page']}>
        <header className={styles['head']}>
          <h1>{t('title')}</h1>
          <IconButton icon={X} label={t('close')} shortcut="Escape" onClick={close} />
        </header>
        <div className={styles['columns']}>
          <GoalQuestions
            goal={goal}
            onChange={setGoal}
            hostList={hostList}
            onHostList={(text) => answerWith({ hostList: text })}
          />
          <section ref={result} className={styles['answer']} aria-busy={latest?.input !== goal}>
            <h2 aria-live="polite">{heading}</h2>
            {error !== null && <p role="alert">{t('failed')}</p>}
            {answer?.impossible === undefined ? (
              answer !== undefined && <SuggestedDesignList answer={answer} />
            ) : (
              <ImpossibleGoalNotice impossible={answer.impossible} onChange={setGoal} />
            )}
          </section>
        </div>
      </div>
      <button
        type="button"
        className={styles['toAnswer']}
        aria-label={t('toAnswer', { heading })}
        onClick={() => result.current?.scrollIntoView({ behavior: 'smooth' })}
      >
        {heading}
      </button>
    </FullWindow>
  );
}
