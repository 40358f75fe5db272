import type { ReactNode } from 'react';
import {
  describeSkippedInput,
  subjectsOf,
  type LeftOut,
} from '../../../design/model/provenance/left-out.ts';
import { groupBy } from '../../../design/model/utils/group-by.ts';
import { useTexts } from '../../platform/react/use-texts.ts';
import { useText } from '../../platform/react/workspace.tsx';
import { Checkbox } from '../../ui/checkbox.tsx';
import styles from './paste.module.css';
import { texts } from './texts.ts';

const mostQuotedLines = 6;

interface PointsToConfirmProps {
  readonly points: readonly LeftOut[];
  /** The pasted text, from which the lines among `points` are quoted. */
  readonly text: string;
  readonly isConfirmed: boolean;
  readonly onConfirm: (isConfirmed: boolean) => void;
}

/** Names all that Quorate did not use or guessed in a list, with one checkbox to confirm it. */
export function PointsToConfirm({
  points,
  text,
  isConfirmed,
  onConfirm,
}: PointsToConfirmProps): ReactNode {
  const t = useTexts(texts);
  const { say } = useText();
  if (points.length === 0) return null;
  const lines = text.split(/\r\n?|\n/);
  return (
    <fieldset className={styles['points']} data-open={isConfirmed ? undefined : ''}>
      <legend>{t('paste.toConfirm')}</legend>
      <ul>
        {Array.from(
          groupBy(points, ({ kind }) => kind),
          ([kind, entries]) => {
            const names = subjectsOf(entries);
            const quotes = entries.flatMap(({ about, readAs, quote }) =>
              kind === 'guessed-line'
                ? (lines[Number(about) - 1] ?? [])
                : quote && quote !== readAs
                  ? quote
                  : [],
            );
            return (
              <li key={kind}>
                {say(describeSkippedInput(kind, names, names.length || entries.length))}
                {[...new Set(quotes)].slice(0, mostQuotedLines).map((quote) => (
                  <q key={quote}>{quote}</q>
                ))}
              </li>
            );
          },
        )}
      </ul>
      <Checkbox label={t('paste.confirm')} checked={isConfirmed} onChange={onConfirm} />
    </fieldset>
  );
}
