import type { ReactElement } from 'react';
import { useTexts } from '../../platform/react/use-texts.ts';
import { useSession, useText } from '../../platform/react/workspace.tsx';
import { Button } from '../../ui/button.tsx';
import { Spinner } from '../../ui/spinner.tsx';
import styles from '../../ui/toast.module.css';
import { texts } from '../texts.ts';

/** Shows a computation that takes long, with a button to cancel it. */
export function TaskProgress(): ReactElement | null {
  const t = useTexts(texts);
  const { pick } = useText();
  const task = useSession((state) => state.task);
  if (task === null) return null;
  return (
    <div className={styles['task']}>
      <Spinner label={pick(task.text)} share={task.share} showLabel />
      <Button size="s" onClick={task.stop}>
        {t('toasts.stopTask')}
      </Button>
    </div>
  );
}
