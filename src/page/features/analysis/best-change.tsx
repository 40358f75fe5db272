import type { ReactElement } from 'react';
import { indexTopology } from '../../../design/graph/topology-index.ts';
import type { Topology } from '../../../design/model/topology.ts';
import type { NextChange } from '../../../advice/next-changes.ts';
import { damagedClusterNotice } from '../../../advice/damaged-cluster-notice.ts';
import { downtimeText } from '../../../verdict/analysis/exact/availability-text.ts';
import { useEdit } from '../../platform/react/edit.ts';
import { useJob } from '../../platform/react/use-job.ts';
import { useTexts } from '../../platform/react/use-texts.ts';
import { useSession, useText } from '../../platform/react/workspace.tsx';
import { announce } from '../../ui/announce.ts';
import { Button } from '../../ui/button.tsx';
import styles from './analysis.module.css';
import { texts } from './texts.ts';
import { describeRepairOutcome, repairId } from '../../../advice/describe-repair.ts';
import { asSentences } from '../../../verdict/statement/statement.ts';
import { useHoverPreview } from '../../platform/react/preview.ts';

/** Shows the most useful change to the design, and a button that opens the goal dialog. */
export function BestChange({ topology }: { topology: Topology }): ReactElement {
  const t = useTexts(texts);
  const set = useSession((state) => state.set);
  const { result, error } = useJob('nextChanges', topology);
  const { say } = useText();
  const repair = damagedClusterNotice(indexTopology(topology));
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
        <SuggestedChange change={change} />
      )}
      <Button size="s" onClick={() => set({ dialog: { id: 'goal' } })}>
        {t('better.find')}
      </Button>
    </div>
  );
}

function SuggestedChange({ change }: { change: NextChange }): ReactElement {
  const t = useTexts(texts);
  const { say } = useText();
  const edit = useEdit();
  const { id, label, commands, minutesSaved } = change;
  const { pointing, endPreview } = useHoverPreview(commands);
  const saving = { time: say(downtimeText(minutesSaved)) };
  const apply = (): void => {
    endPreview();
    const { ok } = edit({ type: 'batch', label, commands });
    if (ok) announce(t('better.applied', { change: say(label) }));
  };
  return (
    <>
      <p>
        {say(asSentences(change.moves))}{' '}
        <span className={styles['small']}>
          {id === repairId(0)
            ? [minutesSaved > 0 && t('better.savesAnd', saving), say(describeRepairOutcome(change))]
                .filter(Boolean)
                .join(' ')
            : t('better.saves', saving)}
        </span>
      </p>
      <Button
        size="s"
        aria-label={`${t('better.apply')}: ${say(label)}`}
        {...pointing}
        onClick={apply}
      >
        {t('better.apply')}
      </Button>
    </>
  );
}
