import { useState, type ReactNode } from 'react';
import type { Message } from '../../../design/model/message.ts';
import { useText } from '../../platform/react/workspace.tsx';
import { useTexts } from '../../platform/react/use-texts.ts';
import { Button } from '../../ui/button.tsx';
import styles from './problems.module.css';
import { texts } from './texts.ts';

const mostShown = 12;

/** Describes commands, one per line. */
export function FixSteps({ steps }: { steps: readonly Message[] }): ReactNode {
  const t = useTexts(texts);
  const { say } = useText();
  const [all, setAll] = useState(false);
  const shown = all ? steps : steps.slice(0, mostShown);
  return (
    <>
      <ul className={styles['steps']}>
        {shown.map((step, position) => (
          // oxlint-disable-next-line react/no-array-index-key -- steps have no identity but their place
          <li key={position}>{say(step)}</li>
        ))}
      </ul>
      {shown.length < steps.length && (
        <Button size="s" variant="ghost" onClick={() => setAll(true)}>
          {t('moreSteps', { count: steps.length - shown.length })}
        </Button>
      )}
    </>
  );
}
