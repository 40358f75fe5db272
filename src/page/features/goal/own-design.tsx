import { useMemo, type ReactElement } from 'react';
import { describeSurvival } from '../../../verdict/analysis/describe-demand.ts';
import type { Goal } from '../../../verdict/goal/goal.ts';
import { firstWord } from '../../../verdict/analysis/words.ts';
import { storedDemand } from '../../../design/model/demand.ts';
import { verbatim } from '../../../design/model/message.ts';
import type { Topology } from '../../../design/model/topology.ts';
import { useEdit } from '../../platform/react/edit.ts';
import { useJob } from '../../platform/react/use-job.ts';
import { useSession, useText } from '../../platform/react/workspace.tsx';
import { useTexts } from '../../platform/react/use-texts.ts';
import { Button } from '../../ui/button.tsx';
import styles from './goal.module.css';
import { texts } from './texts.ts';

/** The fewest changes with which the open design reaches the goal. */
export function OwnDesign({ goal, topology }: { goal: Goal; topology: Topology }): ReactElement {
  const t = useTexts(texts);
  const { say } = useText();
  const edit = useEdit();
  const set = useSession((state) => state.set);
  const { survive, kind } = goal;
  const checks = useMemo(() => storedDemand({ survive, kind }), [survive, kind]);
  const asked = useMemo(
    () => ({ ...topology, checks: { ...topology.checks, goal: undefined, ...checks } }),
    [topology, checks],
  );
  const { latest } = useJob('wayThere', asked);
  const steps = latest?.result;
  const last = steps?.at(-1);
  /** Stores the goal with the design and makes the changes, as one step of undo. */
  const apply = (): void => {
    const keep = { type: 'update-settings', part: 'checks', patch: checks } as const;
    const changes = (steps ?? []).flatMap(({ command }) =>
      command.type === 'batch' ? command.commands : [command],
    );
    const label = verbatim(t('own.undo'));
    if (edit({ type: 'batch', label, commands: [keep, ...changes] }).ok) set({ dialog: null });
  };
  const survivalAfter = (at: number): string => {
    const step = steps?.[at];
    return step === undefined ? '' : say(describeSurvival(step.survives, kind));
  };
  const heading = (): string => {
    if (steps === undefined) return t('own.computing');
    if (steps === null) return t('own.none');
    return steps.length === 0
      ? t('own.reached')
      : t('own.changes', {
          number: say(verbatim(firstWord(steps.length))),
          count: steps.length,
        });
  };
  return (
    <div className={styles['own']} aria-busy={latest?.input !== asked}>
      <div>
        <h2 aria-live="polite">{heading()}</h2>
        {steps && steps.length > 0 && (
          <ol className={styles['steps']}>
            {steps.map(({ label }, at) => (
              <li key={say(label)}>
                {say(label)}
                {survivalAfter(at) !== survivalAfter(at - 1) && (
                  <small>{t('own.result', { survives: survivalAfter(at) })}</small>
                )}
              </li>
            ))}
          </ol>
        )}
        {last !== undefined && last.withoutAddress.length > 0 && (
          <p>
            {t('own.noAddress', {
              names: say(verbatim(last.withoutAddress)),
              count: last.withoutAddress.length,
            })}
          </p>
        )}
        {last !== undefined && last.hosts > goal.mostHosts && (
          <p>{t('own.tooMany', { count: last.hosts, most: goal.mostHosts })}</p>
        )}
      </div>
      {steps && (
        <Button
          variant={last === undefined ? 'default' : 'primary'}
          disabled={latest?.input !== asked}
          onClick={apply}
        >
          {last === undefined ? t('own.keep') : t('own.apply', { count: steps.length })}
        </Button>
      )}
    </div>
  );
}
