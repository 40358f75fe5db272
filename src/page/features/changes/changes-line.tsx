import { ArrowRight, CircleHelp } from 'lucide-react';
import { useEffect, type ReactNode } from 'react';
import type { Stance } from '../../../advice/consequences.ts';
import { useNarrow } from '../../platform/react/narrow.ts';
import { useJob } from '../../platform/react/use-job.ts';
import { useTexts } from '../../platform/react/use-texts.ts';
import { useText, useWorkspace } from '../../platform/react/workspace.tsx';
import type { VersionStorage } from '../../platform/storage/version-storage.ts';
import { announce } from '../../ui/announce.ts';
import { Button } from '../../ui/button.tsx';
import { SeverityIcon } from '../../ui/severity-icon.tsx';
import { testIds } from '../../ui/test-ids.ts';
import styles from './changes-line.module.css';
import { acceptOrUndoChanges } from './decide.ts';
import { texts } from './texts.ts';
import { useComparedStates, type ComparedStates } from './use-compared.ts';
import { severityOfColour } from '../../platform/react/severity-of-colour.ts';

/**
 * The line above the canvas with the verdict before and after, and buttons to accept or undo all
 * changes.
 */
export function ChangesLine({ versions }: { readonly versions: VersionStorage }): ReactNode {
  const t = useTexts(texts);
  const { say } = useText();
  const compared = useComparedStates();
  const narrow = useNarrow();
  const { result, error } = useJob(
    'verdicts',
    compared && { before: compared.start, after: compared.after },
  );
  const told =
    result &&
    t('verdicts', { before: say(result.before.sentence), after: say(result.after.sentence) });
  useEffect(() => {
    if (told !== null) announce(told);
  }, [told]);
  if (compared === null) return null;
  return (
    <section
      className={styles['line']}
      aria-label={t('line')}
      aria-busy={result === null && error === null}
      data-testid={testIds.changesLine}
      data-region
    >
      {result === null ? (
        <span className={styles['before']}>
          {error === null ? t('judging') : t('notJudged', { error })}
        </span>
      ) : (
        <>
          {say(result.before.sentence) !== say(result.after.sentence) && (
            <>
              <VerdictLabel stance={result.before} side="before" />
              <ArrowRight size={16} className={styles['arrow']} aria-label={t('becomes')} />
            </>
          )}
          <VerdictLabel stance={result.after} side="after" />
        </>
      )}
      {!narrow && (
        <AcceptOrUndoAllButtons
          compared={compared}
          versions={versions}
          isSafe={result?.isWorse === false}
        />
      )}
    </section>
  );
}

function VerdictLabel({ stance, side }: { stance: Stance; side: 'before' | 'after' }): ReactNode {
  const { say } = useText();
  const tone = stance.colour;
  const sentence = say(stance.sentence);
  return (
    <span className={styles[side]} data-tone={tone ?? 'none'} title={sentence}>
      {stance.state === 'depends' ? (
        <CircleHelp size={17} className={styles['open']} aria-hidden />
      ) : (
        <SeverityIcon severity={severityOfColour(tone)} size={17} />
      )}
      <span>{sentence}</span>
    </span>
  );
}

interface DecideAllProps {
  readonly compared: ComparedStates;
  readonly versions: VersionStorage;
  /**
   * Whether the changes are known not to make the design worse. “Accept” is then the primary
   * button.
   */
  readonly isSafe?: boolean;
}

export function AcceptOrUndoAllButtons({
  compared,
  versions,
  isSafe = false,
}: DecideAllProps): ReactNode {
  const t = useTexts(texts);
  const workspace = useWorkspace();
  const { length } = compared.changes;
  if (!compared.canDecide || length === 0) return null;
  const amount = length === 1 ? 'one' : length === 2 ? 'both' : 'all';
  return (
    <span className={styles['decide']}>
      <Button size="s" onClick={() => acceptOrUndoChanges(workspace, versions, 'undo')}>
        {t(`undoAll.${amount}`)}
      </Button>
      <Button
        size="s"
        variant={isSafe ? 'primary' : 'default'}
        onClick={() => acceptOrUndoChanges(workspace, versions, 'accept')}
      >
        {t(`acceptAll.${amount}`)}
      </Button>
    </span>
  );
}

/**
 * “With 3 changes from …”, shown next to the design name until incoming changes are accepted or
 * undone.
 */
export function PendingChangesLabel(): ReactNode {
  const t = useTexts(texts);
  const { say } = useText();
  const compared = useComparedStates();
  if (compared === null) return null;
  const { before, after } = compared.comparison;
  const name = say((after.topology === null ? before : after).name);
  return t('withChanges', { count: compared.changes.length, name });
}
