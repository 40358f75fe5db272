import type { ReactNode } from 'react';
import { asSentences } from '../../../verdict/statement/statement.ts';
import { useJob } from '../../platform/react/use-job.ts';
import {
  useDocument,
  useSession,
  useSessionCommands,
  useText,
} from '../../platform/react/workspace.tsx';
import { testIds } from '../../ui/test-ids.ts';
import styles from './simulation.module.css';

/**
 * Shown until the user chooses a failure: the notes of the verdict, such as “While a zone is down…”,
 * and the yearly downtime. A click on the downtime opens the analysis with its assumptions.
 */
export function Outlook(): ReactNode {
  const { say } = useText();
  const { leave, set } = useSessionCommands();
  const notes = useSession((state) => state.assessment?.statement.notes) ?? [];
  const { result } = useJob(
    'downtime',
    useDocument((state) => state.topology),
  );
  const openAnalysis = (): void => {
    leave('simulate');
    set({ panel: 'analysis' });
  };
  return (
    <p className={styles['outlook']}>
      {notes.length > 0 && say(asSentences(notes))}{' '}
      {result?.downtime && (
        <button type="button" data-testid={testIds.downtime} onClick={openAnalysis}>
          {say(result.downtime)}
        </button>
      )}
    </p>
  );
}
