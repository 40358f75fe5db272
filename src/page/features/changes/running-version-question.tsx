import { History } from 'lucide-react';
import { useId, useMemo, useState, type MouseEvent, type ReactNode } from 'react';
import type { Message } from '../../../design/model/message.ts';
import { shortTopologyHash } from '../../../design/persistence/topology-hash.ts';
import { alignIdsForComparison } from '../../../import/open/same-design.ts';
import { useDateTimeFormat } from '../../platform/react/use-date-time-format.ts';
import { useTexts } from '../../platform/react/use-texts.ts';
import { useDocument, useSession, useText, useWorkspace } from '../../platform/react/workspace.tsx';
import { hashOfVersion, newVersion } from '../../platform/storage/new-version.ts';
import { runningCandidates } from '../../platform/storage/running-version.ts';
import { readStoredDesign } from '../../platform/storage/stored-design.ts';
import type { StoredVersion } from '../../platform/storage/version-storage.ts';
import type { ShownComparison } from '../../store/comparison.ts';
import { Button } from '../../ui/button.tsx';
import { Failure } from '../../ui/failure.tsx';
import styles from './changes.module.css';
import plan from './plan.module.css';
import { texts } from './texts.ts';
import { undoHistoryStates, type EarlierState } from './undo-history-states.ts';
import { earlierStateName, storedName, versionId } from './use-sources.ts';
import type { Versions } from './use-versions.ts';

interface QuestionProps {
  readonly comparison: ShownComparison;
  readonly versions: Versions;
}

/** Asks which version a plan starts from, and remembers the answer. */
export function RunningVersionQuestion({ comparison, versions }: QuestionProps): ReactNode {
  const t = useTexts(texts);
  const { say } = useText();
  const { document, session } = useWorkspace();
  const time = useDateTimeFormat();
  const title = useId();
  const [problem, setProblem] = useState<Message | null>(null);
  const candidates = useMemo(() => runningCandidates(versions.list ?? []), [versions.list]);
  const opened = useOpenedState();
  const isOpenedListed = useMemo(() => {
    const hash = opened && shortTopologyHash(opened.topology);
    return candidates.some((each) => hashOfVersion(each) === hash);
  }, [candidates, opened]);
  const answer = async (version: StoredVersion): Promise<void> => {
    const reading = await readStoredDesign(version);
    if (!reading.ok) return setProblem(reading.message);
    versions.setRunning(version);
    const topology = alignIdsForComparison(reading.topology, document.getState().topology);
    const before = { id: versionId(version), name: storedName(version), topology };
    session.getState().compare({ before, after: comparison.after, tab: 'steps' });
  };
  const answerOpened = (state: EarlierState): Promise<void> => {
    const words = { name: say(earlierStateName(state)), note: '', origin: 'restore' } as const;
    return answer(newVersion(document.getState().designId, state.topology, words));
  };
  const detailsOf = ({ name, savedAt, isRunning }: StoredVersion): string =>
    [!name.includes(time(savedAt)) && time(savedAt), isRunning && t('plan.lastAnswer')]
      .filter(Boolean)
      .join(' · ');
  return (
    <section className={styles['section']} aria-labelledby={title}>
      <strong id={title}>{t('plan.whichRuns')}</strong>
      <p className={styles['note']}>{t('plan.whichRunsText')}</p>
      {problem !== null && <Failure>{say(problem)}</Failure>}
      {candidates.map((version) => (
        <AnswerButton key={version.id} onAnswer={() => answer(version)}>
          {say(storedName(version))} <small>{detailsOf(version)}</small>
        </AnswerButton>
      ))}
      {opened !== undefined && !isOpenedListed && (
        <AnswerButton onAnswer={() => answerOpened(opened)}>
          {say(earlierStateName(opened))}
        </AnswerButton>
      )}
    </section>
  );
}

/** Opens the question again, if it has any answers. */
export function ChangeRunningVersionButton({ comparison, versions }: QuestionProps): ReactNode {
  const t = useTexts(texts);
  const enter = useSession((state) => state.enter);
  const opened = useOpenedState();
  if (opened === undefined && runningCandidates(versions.list ?? []).length === 0) return null;
  const ask = (event: MouseEvent<HTMLElement>): void => {
    focusTabPanel(event);
    enter({ kind: 'compare', comparison: { ...comparison, unconfirmed: comparison.before.id } });
  };
  return (
    <Button size="s" icon={History} className={plan['changeVersion']} onClick={ask}>
      {t('plan.changeRunning')}
    </Button>
  );
}

function AnswerButton(props: { onAnswer: () => Promise<void>; children: ReactNode }): ReactNode {
  const answer = (event: MouseEvent<HTMLElement>): void => {
    focusTabPanel(event);
    void props.onAnswer();
  };
  return (
    <Button icon={History} className={plan['version']} onClick={answer}>
      <span>{props.children}</span>
    </Button>
  );
}

/** The design before its edits, which is often the running one if it came from a file. */
function useOpenedState(): EarlierState | undefined {
  const history = useDocument((state) => state.history);
  return useMemo(() => {
    const [opened] = undoHistoryStates(history);
    return opened?.topology.hosts.length === 0 ? undefined : opened;
  }, [history]);
}

/** The click removes its button, so the tab's panel takes the focus. */
function focusTabPanel({ currentTarget }: MouseEvent<HTMLElement>): void {
  currentTarget.closest<HTMLElement>('[role=tabpanel]')?.focus();
}
