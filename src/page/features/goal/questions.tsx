import { Minus, Plus } from 'lucide-react';
import type { ReactElement } from 'react';
import type { Survival, ZoneKind } from '../../../design/model/requirements/survival-goal.ts';
import { mostGoalHosts, withZoneKind, type Goal } from '../../../advice/goal/goal.ts';
import { cluster } from '../../../design/model/properties/settings.ts';
import { environments, zoneKinds } from '../../../design/model/topology.ts';
import { useText } from '../../platform/react/workspace.tsx';
import { numberNeeded } from '../../fields/typed-number.ts';
import { useTexts } from '../../platform/react/use-texts.ts';
import { Chip, Chips, ChoiceChips } from '../../ui/chips.tsx';
import { IconButton } from '../../ui/icon-button.tsx';
import { NumberField } from '../../fields/number-field.tsx';
import styles from './goal.module.css';
import { AdvancedGoalQuestions } from './advanced-goal-questions.tsx';
import { NetworkQuestions } from './network-questions.tsx';
import { ExistingHostsField, type HostListProps } from './existing-hosts-field.tsx';
import { GoalQuestion, useZoneNouns } from './question.tsx';
import { RegionLatencyFields } from './round-trip.tsx';
import { texts } from './texts.ts';
import { ZoneNameFields } from './zone-name-fields.tsx';

/** The form for the goal. Each change recomputes the designs, so there is no submit button. */
export function GoalQuestions(props: HostListProps): ReactElement {
  const { goal, onChange } = props;
  const t = useTexts(texts);
  const { pick } = useText();
  const set = (patch: Partial<Goal>): void => onChange({ ...goal, ...patch });
  const words = useZoneNouns(goal.kind);
  const choices = cluster.rows.environment.choices;
  return (
    <form className={styles['questions']} onSubmit={(event) => event.preventDefault()}>
      <GoalQuestion title={t('fail.question')}>
        <FailureChips
          kind={goal.kind}
          survive={goal.survive}
          onChange={(survive) => set({ survive })}
        />
      </GoalQuestion>
      <GoalQuestion title={t('zones.question', words)}>
        <div className={styles['kinds']}>
          <ChoiceChips
            label={t('zones.kind')}
            choices={zoneKinds.map((value) => ({ value, label: t(`zones.kinds.${value}`) }))}
            value={goal.kind}
            onChange={(kind) => onChange(withZoneKind(goal, kind))}
          />
        </div>
        <ZoneNameFields goal={goal} onChange={onChange} />
        {goal.kind === 'region' && <RegionLatencyFields goal={goal} onChange={onChange} />}
        <ExistingHostsField {...props} />
      </GoalQuestion>
      <GoalQuestion title={t('hosts.question')}>
        <HostLimitField value={goal.mostHosts} onChange={(mostHosts) => set({ mostHosts })} />
      </GoalQuestion>
      <GoalQuestion title={t('environment')}>
        <ChoiceChips
          label={t('environment')}
          choices={environments.map((value) => ({ value, label: pick(choices[value].label) }))}
          value={goal.environment}
          onChange={(environment) => set({ environment })}
        />
      </GoalQuestion>
      <NetworkQuestions goal={goal} onChange={onChange} />
      <AdvancedGoalQuestions goal={goal} onChange={onChange} />
    </form>
  );
}

function FailureChips(props: {
  kind: ZoneKind;
  survive: Survival;
  onChange: (survive: Survival) => void;
}): ReactElement {
  const t = useTexts(texts);
  const words = useZoneNouns(props.kind);
  const { hosts, zones, hostToo } = props.survive;
  const set = (patch: Partial<Survival>): void => props.onChange({ ...props.survive, ...patch });
  const chip = (label: string, pressed: boolean, on: Partial<Survival>, off: Partial<Survival>) => (
    <Chip label={label} pressed={pressed} onChange={(next) => set(next ? on : off)} />
  );
  return (
    <Chips>
      {chip(t('fail.host'), hosts === 1, { hosts: 1 }, { hosts: 0 })}
      {chip(
        t('fail.zone', words),
        zones > 0 && !hostToo,
        { zones: 1, hostToo: false },
        { zones: 0, hostToo: false },
      )}
      {chip(t('fail.hosts'), hosts > 1, { hosts: 2 }, { hosts: 0 })}
      {chip(
        t('fail.both', words),
        hostToo,
        { zones: 1, hostToo: true },
        { zones: 0, hostToo: false },
      )}
    </Chips>
  );
}

function HostLimitField(props: { value: number; onChange: (value: number) => void }): ReactElement {
  const t = useTexts(texts);
  const { value, onChange } = props;
  const set = (next: number): void =>
    onChange(Math.min(mostGoalHosts, Math.max(1, Math.round(next))));
  return (
    <>
      <div className={styles['stepper']}>
        <IconButton
          icon={Minus}
          label={t('hosts.fewer')}
          disabled={value <= 1}
          onClick={() => set(value - 1)}
        />
        <NumberField
          label={t('hosts.question')}
          layout="bare"
          value={value}
          min={1}
          max={mostGoalHosts}
          isBounded
          write={(next) => (next === null ? numberNeeded : set(next))}
        />
        <IconButton
          icon={Plus}
          label={t('hosts.more')}
          disabled={value >= mostGoalHosts}
          onClick={() => set(value + 1)}
        />
      </div>
      <p className={styles['help']}>{t('hosts.help')}</p>
    </>
  );
}
