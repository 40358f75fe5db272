import { Plus, X } from 'lucide-react';
import { useRef, type ReactElement } from 'react';
import { freeZoneName, mostGoalZones, zonesNamed } from '../../../advice/goal/goal.ts';
import { limits } from '../../../design/model/topology.ts';
import { useTexts } from '../../platform/react/use-texts.ts';
import { Button } from '../../ui/button.tsx';
import styles from './goal.module.css';
import { useZoneNouns, type QuestionProps } from './question.tsx';
import { texts } from './texts.ts';

/** The zones, each with its name in a field. */
export function ZoneNameFields({ goal, onChange }: QuestionProps): ReactElement {
  const t = useTexts(texts);
  const list = useRef<HTMLDivElement>(null);
  const { zones, kind } = goal;
  const words = useZoneNouns(kind);
  const add = (): void =>
    onChange({ ...goal, zones: [...zones, ...zonesNamed([freeZoneName(goal)])] });
  const remove = (at: number): void => {
    onChange({ ...goal, zones: zones.toSpliced(at, 1) });
    // Focuses a neighbouring name field, because the focused button is removed with its zone.
    list.current?.querySelectorAll('input')[Math.max(0, at - 1)]?.focus();
  };
  return (
    <>
      <div className={styles['zones']} ref={list}>
        {zones.map((zone, at) => (
          // oxlint-disable-next-line react/no-array-index-key -- a name changes while it is typed
          <span key={at} className={styles['zone']}>
            <input
              type="text"
              aria-label={t('zones.name', { ...words, number: at + 1 })}
              value={zone.name}
              maxLength={limits.name}
              size={Math.min(16, Math.max(5, zone.name.length))}
              spellCheck={false}
              autoCapitalize="off"
              autoComplete="off"
              onChange={({ target }) =>
                onChange({ ...goal, zones: zones.with(at, { ...zone, name: target.value }) })
              }
            />
            {zones.length > 1 && (
              <button
                type="button"
                aria-label={t('zones.remove', { name: zone.name })}
                onClick={() => remove(at)}
              >
                <X size={12} aria-hidden />
              </button>
            )}
          </span>
        ))}
        {zones.length < mostGoalZones && (
          <Button icon={Plus} aria-label={t('zones.addNamed', words)} onClick={add}>
            {t('zones.add')}
          </Button>
        )}
      </div>
      <p className={styles['help']}>{t(`zones.help.${kind}`)}</p>
    </>
  );
}
