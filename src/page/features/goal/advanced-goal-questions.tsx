import type { ReactElement } from 'react';
import { installers } from '../../../design/model/control-plane/installer.ts';
import { translateLabel } from '../../../design/model/properties/registry.ts';
import { installerIds } from '../../../design/model/schema/cluster.ts';
import { useLanguage } from '../../platform/react/workspace.tsx';
import { mostGoalHosts } from '../../../advice/goal/goal.ts';
import { numberNeeded } from '../../fields/typed-number.ts';
import { useTexts } from '../../platform/react/use-texts.ts';
import { ChoiceChips } from '../../ui/chips.tsx';
import { NumberField } from '../../fields/number-field.tsx';
import styles from './goal.module.css';
import { GoalQuestion, type QuestionProps } from './question.tsx';
import { RoundTripTimeField } from './round-trip.tsx';
import { texts } from './texts.ts';

const minutes = { tenMinutes: 10, oneHour: 60, anyTime: Infinity } as const;
const durations = Object.keys(minutes) as readonly (keyof typeof minutes)[];

/** Questions that most people need not answer. */
export function AdvancedGoalQuestions({ goal, onChange }: QuestionProps): ReactElement {
  const t = useTexts(texts);
  const language = useLanguage();
  const { mostMinutes, nodes, zones } = goal;
  return (
    <details className={styles['limits']}>
      <summary>{t('limits.title')}</summary>
      <GoalQuestion title={t('limits.installer')}>
        <ChoiceChips
          label={t('limits.installer')}
          choices={installerIds.map((value) => ({
            value,
            label: translateLabel(installers[value].name, language),
          }))}
          value={goal.installer ?? 'kubeadm'}
          onChange={(installer) => onChange({ ...goal, installer })}
        />
      </GoalQuestion>
      <GoalQuestion title={t('limits.minutes')}>
        <ChoiceChips
          label={t('limits.minutes')}
          choices={durations.map((value) => ({ value, label: t(`limits.${value}`) }))}
          value={durations.find((each) => minutes[each] === mostMinutes) ?? null}
          onChange={(value) => onChange({ ...goal, mostMinutes: minutes[value] })}
        />
      </GoalQuestion>
      <NumberField
        label={t('limits.nodes')}
        value={nodes}
        min={1}
        max={1_000_000}
        isBounded
        write={(next) =>
          next === null ? numberNeeded : onChange({ ...goal, nodes: Math.round(next) })
        }
      />
      {zones.length > 1 && (
        <>
          {goal.kind !== 'region' && <RoundTripTimeField goal={goal} onChange={onChange} />}
          {zones.map((zone, at) => (
            <NumberField
              // oxlint-disable-next-line react/no-array-index-key -- a name changes while it is typed
              key={at}
              label={t('limits.room', { zone: zone.name })}
              value={zone.room === mostGoalHosts ? null : zone.room}
              placeholder={t('limits.anyRoom')}
              min={0}
              max={mostGoalHosts}
              isBounded
              write={(next) => {
                const room = Math.round(next ?? mostGoalHosts);
                onChange({ ...goal, zones: zones.with(at, { ...zone, room }) });
              }}
            />
          ))}
        </>
      )}
    </details>
  );
}
