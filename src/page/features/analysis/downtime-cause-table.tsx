import { useEffect, useState, type ReactElement } from 'react';
import type { Message } from '../../../design/model/message.ts';
import type { Translate } from '../../../locales/text-table.ts';
import {
  percentageText,
  leastDowntime,
} from '../../../verdict/analysis/exact/availability-text.ts';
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
/** The listed causes count as “nearly all” of the downtime if the rest is below this share. */
const negligibleShare = 0.05;

interface CausesProps {
  readonly explained: NamedDowntime;
  /** Says which answers to open questions the figures assume. */
  readonly assumed: Message | undefined;
}

/** One row for each cause of downtime, the largest first. */
export function DowntimeCauseTable({ explained, assumed }: CausesProps): ReactElement {
  const t = useTexts(texts);
  const { say } = useText();
  const { sentence, causes, otherMinutes, downtime, names } = explained;
  const { minutesPerYear: total, isMeasured } = downtime;
  const all = causes.flatMap(({ combinations }) => combinations);
  // Preloads the simulator, which the canvas needs to show a combination. A load error is ignored
  // here and reported when the user clicks a combination.
  useEffect(() => void loadSimulator().catch(() => undefined), []);
  const most = Math.max(otherMinutes, ...causes.map(({ minutes }) => minutes));
  const shareCell = (minutes: number): ReactElement => (
    <td className={styles['share']}>
      <span>{isMeasured ? timeText(minutes, t) : percentageText(minutes / total)}</span>
      <i style={{ width: `${(60 * minutes) / most}%` }} />
    </td>
  );
  const help = [
    assumed && say(assumed),
    otherMinutes < negligibleShare * total &&
      t(`these.${combinationsNoun(all)}`, { count: all.length }),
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
              {shareCell(minutes)}
              <CombinationsCell combinations={combinations} names={names} />
            </tr>
          ))}
          {otherMinutes >= leastDowntime && (
            <tr>
              <th scope="row">
                <b>{t('other')}</b>
              </th>
              {shareCell(otherMinutes)}
            </tr>
          )}
        </tbody>
      </table>
    </>
  );
}

function combinationsNoun(all: readonly Combination[]): keyof typeof texts.these {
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

function CombinationsCell({ combinations, names }: CombinationsProps): ReactElement {
  const t = useTexts(texts);
  const { say } = useText();
  const [count, setCount] = useState(fewCombinations);
  const more = combinations.length - count;
  return (
    <td className={styles['combinations']}>
      {combinations.slice(0, count).map((ids) => (
        <CombinationButton key={ids.join(' ')} ids={ids}>
          {ids.map((id) => say(names.get(id)!)).join(' + ')}
        </CombinationButton>
      ))}
      {more > 0 && (
        <button type="button" className={styles['link']} onClick={() => setCount(10 * count)}>
          {t('more', { count: more })}
        </button>
      )}
    </td>
  );
}

/**
 * A button for a combination of failures. Hover or focus previews it on the canvas, and a click
 * opens it in “What if”.
 */
function CombinationButton({
  ids,
  children,
}: {
  ids: Combination;
  children: string;
}): ReactElement {
  const { enter, leave, set, requestView } = useSessionCommands();
  const index = useTopologyIndex();
  const [isPointed, setPointed] = useState(false);
  useEffect(() => {
    if (!isPointed) return undefined;
    enter({ kind: 'glance', simulation: simulationOfLoss(ids) });
    return () => leave('glance');
  }, [isPointed, ids, enter, leave]);
  const openWhatIf = (): void => {
    set({ panel: null });
    enter({ kind: 'simulate', simulation: simulationOfLoss(ids) });
    requestView('fit');
  };
  return (
    <button
      type="button"
      className={styles['lost']}
      // Disabled if a failed element is not in the design. The analysis of an import also counts
      // hosts that the files only suggest.
      disabled={!ids.every((id) => index.elements.has(elementOfEvent(index, id)))}
      onPointerEnter={() => setPointed(true)}
      onPointerLeave={() => setPointed(false)}
      onFocus={() => setPointed(true)}
      onBlur={() => setPointed(false)}
      onClick={openWhatIf}
    >
      {children}
    </button>
  );
}

const simulationOfLoss = (ids: Combination): Simulation =>
  beginSimulation([{ action: 'fail', targets: [...ids] }]);
