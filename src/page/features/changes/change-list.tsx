import { ArrowRight, Check, Undo2 } from 'lucide-react';
import { useId, useLayoutEffect, useMemo, useRef, useState, type ReactNode } from 'react';
import type { Effect } from '../../../advice/consequences.ts';
import { describeChanges, type DescribedChange } from '../../../design/diff/describe-changes.ts';
import { verbatim } from '../../../design/model/message.ts';
import { useJob } from '../../platform/react/use-job.ts';
import { useTexts } from '../../platform/react/use-texts.ts';
import { useSession, useText, useWorkspace } from '../../platform/react/workspace.tsx';
import type { VersionStorage } from '../../platform/storage/version-storage.ts';
import { Button } from '../../ui/button.tsx';
import styles from './changes.module.css';
import { acceptOrUndoChanges, type ChangeDecision } from './decide.ts';
import { texts } from './texts.ts';
import type { ComparedStates } from './use-compared.ts';

/** How many rows are shown at first, and added by “Show more”. Each row computes two verdicts. */
const portion = 25;

/** Each change with its effect on the verdict, to accept or undo. */
export function ChangeList(props: {
  compared: ComparedStates;
  versions: VersionStorage;
}): ReactNode {
  const t = useTexts(texts);
  const workspace = useWorkspace();
  const { comparison, before, after, changes, canDecide } = props.compared;
  const [most, setMost] = useState(portion);
  const rows = useMemo(
    () => describeChanges(changes.slice(0, most), before, after),
    [changes, most, before, after],
  );
  const keys = useMemo(() => rows.map(({ key }) => key), [rows]);
  const { result, error } = useJob('effects', rows.length > 0 ? { before, after, keys } : null);
  const list = useRef<HTMLUListElement>(null);
  const decided = useRef<{ readonly at: number; readonly decision: ChangeDecision }>(undefined);
  // After a decision removes the focused row, focuses the same button in the next row.
  useLayoutEffect(() => {
    if (decided.current === undefined) return;
    const { at, decision } = decided.current;
    decided.current = undefined;
    const row = list.current?.children[Math.min(at, rows.length - 1)];
    row?.querySelector<HTMLElement>(`[data-decision=${decision}]`)?.focus();
  }, [rows]);
  if (rows.length === 0) {
    const isUnchosen = comparison.before.id === comparison.after.id;
    return <p className={styles['empty']}>{t(isUnchosen ? 'nothingText' : 'same')}</p>;
  }
  return (
    <>
      <ul ref={list} aria-busy={result === null && error === null}>
        {rows.map((row, at) => (
          <ChangeRow
            key={row.key}
            change={row}
            effect={result?.get(row.key)}
            waiting={error === null ? t('judging') : t('notJudged', { error })}
            onDecide={
              canDecide
                ? (decision) => {
                    decided.current = { at, decision };
                    acceptOrUndoChanges(workspace, props.versions, decision, row);
                  }
                : undefined
            }
          />
        ))}
      </ul>
      {changes.length > most && (
        <div className={styles['section']}>
          <Button size="s" onClick={() => setMost(most + portion)}>
            {t('more', { count: Math.min(portion, changes.length - most) })}
          </Button>
        </div>
      )}
    </>
  );
}

interface RowProps {
  readonly change: DescribedChange;
  readonly effect: Effect | undefined;
  /** The text to show until `effect` has been computed. */
  readonly waiting: string;
  readonly onDecide: ((decision: ChangeDecision) => void) | undefined;
}

function ChangeRow({ change, effect, waiting, onDecide }: RowProps): ReactNode {
  const t = useTexts(texts);
  const { say } = useText();
  const { session } = useWorkspace();
  const { name, event, values } = change;
  const id = change.shape ?? change.id;
  const title = useId();
  const isSelected = useSession(({ selection }) => id !== null && selection.has(id));
  const show = (shown: string): void => {
    session.getState().select([shown]);
    session.getState().requestView('reveal', [shown]);
  };
  return (
    <li className={styles['change']} data-selected={isSelected || undefined}>
      <h3 id={title} data-part={id === null || undefined}>
        {id === null ? (
          say(name)
        ) : (
          <button type="button" aria-current={isSelected || undefined} onClick={() => show(id)}>
            {say(name)}
          </button>
        )}
      </h3>
      {event !== null && <p>{say(event)}</p>}
      {values.map(({ field, before, after }) => (
        <p key={field ? say(field) : ''} className={styles['values']}>
          {field !== null && <span className={styles['field']}>{say(field)}</span>}
          <s>{say(verbatim(before))}</s>
          <ArrowRight size={13} aria-label={t('becomes')} />
          <span>{say(verbatim(after))}</span>
        </p>
      ))}
      <p className={styles['note']} data-worse={effect?.isWorse || undefined}>
        {effect === undefined ? waiting : say(effect.sentence)}
      </p>
      {onDecide !== undefined && (
        <div className={styles['buttons']}>
          {(['undo', 'accept'] as const).map((decision) => (
            <Button
              key={decision}
              size="s"
              icon={decision === 'undo' ? Undo2 : Check}
              aria-describedby={title}
              data-decision={decision}
              onClick={() => onDecide(decision)}
            >
              {t(decision)}
            </Button>
          ))}
        </div>
      )}
    </li>
  );
}
