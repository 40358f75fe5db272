import { useState, type ReactElement } from 'react';
import { indexTopology } from '../../../design/graph/topology-index.ts';
import type { Topology } from '../../../design/model/topology.ts';
import type { NextChange } from '../../../verdict/advice/next-changes.ts';
import { repairFirst } from '../../../verdict/advice/repair-first.ts';
import { downtimeText } from '../../../verdict/analysis/exact/availability-text.ts';
import { goalChangeId } from '../../../verdict/goal/goal.ts';
import { useEdit } from '../../platform/react/edit.ts';
import { usePreview } from '../../platform/react/preview.ts';
import { useJob } from '../../platform/react/use-job.ts';
import { useTexts } from '../../platform/react/use-texts.ts';
import { useSession, useText } from '../../platform/react/workspace.tsx';
import { announce } from '../../ui/announce.ts';
import { Button } from '../../ui/button.tsx';
import styles from './analysis.module.css';
import { texts } from './texts.ts';

/** The change that helps most, and the way to designs that survive more. */
export function BestChange({ topology }: { topology: Topology }): ReactElement {
  const t = useTexts(texts);
  const set = useSession((state) => state.set);
  const { result, error } = useJob('nextChanges', topology);
  const { say } = useText();
  const repair = repairFirst(indexTopology(topology));
  const none = repair === undefined ? t('better.none') : say(repair);
  const change = result?.[0];
  return (
    <div className={styles['better']}>
      {change === undefined ? (
        <p>
          {error === null
            ? result === null
              ? t('better.computing')
              : none
            : t('failed', { error })}
        </p>
      ) : (
        <Change change={change} />
      )}
      <Button size="s" onClick={() => set({ dialog: { id: 'goal' } })}>
        {t('better.find')}
      </Button>
    </div>
  );
}

function Change({ change }: { change: NextChange }): ReactElement {
  const t = useTexts(texts);
  const { say } = useText();
  const edit = useEdit();
  const leave = useSession((state) => state.leave);
  const [isPointed, setPointed] = useState(false);
  const { id, label, commands, minutesSaved } = change;
  usePreview(isPointed ? commands : undefined);
  const apply = (): void => {
    leave('preview');
    const { ok } = edit({ type: 'batch', label, commands });
    if (ok) announce(t('better.applied', { change: say(label) }));
  };
  return (
    <>
      <p>
        {say(label)}{' '}
        <span className={styles['small']}>
          {id === goalChangeId
            ? t('better.reachesGoal')
            : t('better.saves', { time: say(downtimeText(minutesSaved)) })}
        </span>
      </p>
      <Button
        size="s"
        aria-label={`${t('better.apply')}: ${say(label)}`}
        onPointerEnter={() => setPointed(true)}
        onPointerLeave={() => setPointed(false)}
        onFocus={() => setPointed(true)}
        onBlur={() => setPointed(false)}
        onClick={apply}
      >
        {t('better.apply')}
      </Button>
    </>
  );
}
