import type { ReactElement } from 'react';
import { azureRegions } from '../../../advice/goal/azure-regions.ts';
import { hasDefaultZoneName, mostGoalZones, zonesNamed } from '../../../advice/goal/goal.ts';
import { roundTripRange } from '../../../advice/goal/round-trips.ts';
import { useTexts } from '../../platform/react/use-texts.ts';
import { Button } from '../../ui/button.tsx';
import { Menu, MenuEntries } from '../../ui/menu.tsx';
import { NumberField } from '../../fields/number-field.tsx';
import styles from './goal.module.css';
import { useZoneNouns, type QuestionProps } from './question.tsx';
import { texts } from './texts.ts';

/**
 * The field for the round-trip time between zones. Its placeholder shows the range that is assumed
 * while it is empty.
 */
export function RoundTripTimeField({ goal, onChange }: QuestionProps): ReactElement {
  const t = useTexts(texts);
  const range = roundTripRange({ ...goal, roundTrip: undefined });
  return (
    <NumberField
      label={t('limits.roundTrip', useZoneNouns(goal.kind))}
      value={goal.roundTrip ?? null}
      placeholder={range === undefined ? t('limits.unknown') : [...new Set(range)].join('–')}
      min={0}
      max={60_000}
      unit="ms"
      step={0.1}
      isBounded
      write={(next) => onChange({ ...goal, roundTrip: next ?? undefined })}
    />
  );
}

/**
 * Asks for the round-trip time between regions. The user types it, or chooses Azure regions, whose
 * times are known.
 */
export function RegionLatencyFields({ goal, onChange }: QuestionProps): ReactElement {
  const t = useTexts(texts);
  const { zones, environment } = goal;
  const unnamed = zones.findIndex(hasDefaultZoneName);
  const choose = (name: string): void =>
    onChange({
      ...goal,
      zones:
        unnamed < 0
          ? [...zones, ...zonesNamed([name])]
          : zones.with(unnamed, { ...zones[unnamed]!, name }),
    });
  const free = azureRegions.filter((name) => !zones.some((zone) => zone.name === name));
  return (
    <div className={styles['regions']}>
      {environment === 'azure' && (
        <Menu
          trigger={<Button opensMenu>{t('zones.azure')}</Button>}
          menu={
            <MenuEntries
              items={free.toSorted().map((name) => ({
                id: name,
                label: name,
                disabled: unnamed < 0 && zones.length >= mostGoalZones,
                onSelect: () => choose(name),
              }))}
            />
          }
        />
      )}
      {zones.length > 1 && <RoundTripTimeField goal={goal} onChange={onChange} />}
    </div>
  );
}
