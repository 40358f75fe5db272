import { useEffect, useState, type ReactElement } from 'react';
import type { Message } from '../../../design/model/message.ts';
import type { Translate } from '../../../locales/text-table.ts';
import { shareText, leastDowntime } from '../../../verdict/analysis/exact/availability-text.ts';
import type { Combination } from '../../../verdict/analysis/exact/causes.ts';
import { elementOfEvent } from '../../../verdict/analysis/exact/describe-event.ts';
import type { NamedDowntime } from '../../platform/jobs/analysis.ts';
import { loadSimulator } from '../../platform/react/simulation.ts';
import { useTexts } from '../../platform/react/use-texts.ts';
import { useText, useSessionCommands, useTopologyIndex } from '../../platform/react/workspace.tsx';
import { beginSimulation, type Simulation } from '../../store/simulation.ts';
import styles from './analysis.module.css';
import { texts } from './texts.ts';

const fewCombinations = 6;
/** The share of the downtime that “nearly all” leaves out. */
const little = 0.05;

interface CausesProps {
  readonly explained: NamedDowntime;
  /** What the verdict takes for granted. */
  readonly condition: Message | undefined;
}

/** One row for each cause of downtime, the largest first. */
export function Causes({ explained, condition }: CausesProps): ReactElement {
  const t = useTexts(texts);
  const { say } = useText();
  const { sentence, causes, otherMinutes, downtime, names } = explained;
  const { minutesPerYear: total, isMeasured } = downtime;
  const all = causes.flatMap(({ combinations }) => combinations);
  // The canvas needs the simulator to show a combination. A click reports if it does not load.
  useEffect(() => void loadSimulator().catch(() => undefined), []);
  const most = Math.max(otherMinutes, ...causes.map(({ minutes }) => minutes));
  const share = (minutes: number): ReactElement => (
    <td className={styles['share']}>
      <span>{isMeasured ? timeText(minutes, t) : shareText(minutes / total)}</span>
      <i style={{ width: `${(60 * minutes) / most}%` }} />
    </td>
  );
  const help = [
    condition && t('condition', { condition: say(condition) }),
    otherMinutes < little * total && t(`these.${nounFor(all)}`, { count: all.length }),
    !isMeasured && t('estimated'),
    all.length > 0 && t('click'),
  ];
  return (
    <>
      <p className={styles['lead']}>
        <b>{say(sentence)}</b>
        <span>{help.filter(Boolean).join(' ')}</span>
      </p>
      <table className={styles['causes']}>
        <thead>
          <tr>
            <th scope="col">{t('cause')}</th>
            <th scope="col">{t(isMeasured ? 'down' : 'share')}</th>
            <th scope="col">{t('lost')}</th>
          </tr>
        </thead>
        <tbody>
          {causes.map(({ kind: { name, effect }, minutes, combinations }) => (
            <tr key={`${say(name)} ${say(effect)}`}>
              <th scope="row">
                <b>{say(name)}</b> <span className={styles['small']}>{say(effect)}</span>
              </th>
              {share(minutes)}
              <Combinations combinations={combinations} names={names} />
            </tr>
          ))}
          {otherMinutes >= leastDowntime && (
            <tr>
              <th scope="row">
                <b>{t('other')}</b>
              </th>
              {share(otherMinutes)}
            </tr>
          )}
        </tbody>
      </table>
    </>
  );
}

function nounFor(all: readonly Combination[]): keyof typeof texts.these {
  if (all.every(({ length }) => length === 1)) return 'failures';
  return all.every(({ length }) => length === 2) ? 'pairs' : 'combinations';
}

function timeText(minutes: number, t: Translate<typeof texts>): string {
  if (minutes * 60 < 0.5) return t('time.little');
  if (minutes < 2) return t('time.seconds', { number: Math.round(minutes * 60) });
  return minutes < 600
    ? t('time.minutes', { number: Math.round(minutes) })
    : t('time.hours', { number: Math.round(minutes / 60) });
}

interface CombinationsProps {
  readonly combinations: readonly Combination[];
  readonly names: NamedDowntime['names'];
}

function Combinations({ combinations, names }: CombinationsProps): ReactElement {
  const t = useTexts(texts);
  const { say } = useText();
  const [count, setCount] = useState(fewCombinations);
  const more = combinations.length - count;
  return (
    <td className={styles['combinations']}>
      {combinations.slice(0, count).map((ids) => (
        <Lost key={ids.join(' ')} ids={ids}>
          {ids.map((id) => say(names.get(id)!)).join(' + ')}
        </Lost>
      ))}
      {more > 0 && (
        <button type="button" className={styles['link']} onClick={() => setCount(10 * count)}>
          {t('more', { count: more })}
        </button>
      )}
    </td>
  );
}

/** The pointer or the focus shows the combination on the canvas. A click opens “What if”. */
function Lost({ ids, children }: { ids: Combination; children: string }): ReactElement {
  const { enter, leave, set, requestView } = useSessionCommands();
  const index = useTopologyIndex();
  const [isPointed, setPointed] = useState(false);
  useEffect(() => {
    if (!isPointed) return undefined;
    enter({ kind: 'glance', simulation: losing(ids) });
    return () => leave('glance');
  }, [isPointed, ids, enter, leave]);
  const ask = (): void => {
    set({ panel: null });
    enter({ kind: 'simulate', simulation: losing(ids) });
    requestView('fit');
  };
  return (
    <button
      type="button"
      className={styles['lost']}
      // The analysis of an import also counts hosts that the files only suggest.
      disabled={!ids.every((id) => index.elements.has(elementOfEvent(index, id)))}
      onPointerEnter={() => setPointed(true)}
      onPointerLeave={() => setPointed(false)}
      onFocus={() => setPointed(true)}
      onBlur={() => setPointed(false)}
      onClick={ask}
    >
      {children}
    </button>
  );
}

const losing = (ids: Combination): Simulation =>
  beginSimulation([{ action: 'fail', targets: [...ids] }]);
