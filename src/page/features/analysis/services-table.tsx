import type { ReactNode } from 'react';
import { services, type Analysis } from '../../../verdict/analysis/exact/analysis.ts';
import {
  availabilityText,
  downtimeText,
} from '../../../verdict/analysis/exact/availability-text.ts';
import { downtimeNotes } from '../../../verdict/analysis/exact/downtime-notes.ts';
import { describeLimit } from '../../../verdict/analysis/exact/describe-cut-sets.ts';
import { useDocument, useText } from '../../platform/react/workspace.tsx';
import { useTexts } from '../../platform/react/use-texts.ts';
import { SeverityIcon } from '../../ui/severity-icon.tsx';
import styles from './analysis.module.css';
import { texts } from './texts.ts';

/** Availability and yearly downtime of each API service, for example reads and writes. */
export function ServicesTable({ analysis }: { analysis: Analysis | null }): ReactNode {
  const t = useTexts(texts);
  const { say } = useText();
  const topology = useDocument((state) => state.topology);
  const notes = downtimeNotes(topology, analysis?.availability.find((each) => each !== null)?.own);
  const limit = analysis?.limits.find((each) => each !== 'cut-set-budget');
  // Always show this line, so that nothing moves when the method is known.
  const method = analysis === null ? 'waiting' : methodOf(analysis);
  return (
    <>
      <table className={styles['table']}>
        <caption>{t('downtime.caption')}</caption>
        <thead>
          <tr>
            <th scope="col">{t('downtime.service')}</th>
            <th scope="col" className={styles['number']}>
              {t('downtime.availability')}
            </th>
            <th scope="col" className={styles['number']}>
              {t('downtime.down')}
            </th>
          </tr>
        </thead>
        <tbody>
          {services.map((service, at) => {
            const found = analysis?.availability[at] ?? null;
            return (
              <tr key={service}>
                <th scope="row" title={t(`services.${service}.help`)}>
                  {t(`services.${service}.name`)}
                </th>
                <td className={styles['number']}>
                  {found === null
                    ? t(analysis === null ? 'notYet' : 'unknown')
                    : say(availabilityText(found.own.unavailability, 3))}
                </td>
                <td className={styles['number']} data-testid={`downtime-${service}`}>
                  {found === null ? '' : say(downtimeText(found.own.minutesPerYear))}
                </td>
              </tr>
            );
          })}
        </tbody>
      </table>
      <p className={styles['help']}>{t(`downtime.method.${method}`)}</p>
      {notes.length > 0 && <p className={styles['help']}>{notes.map(say).join(' ')}</p>}
      {limit !== undefined && (
        <p className={styles['limit']}>
          <SeverityIcon severity="warning" size={14} />
          <span>{say(describeLimit(limit))}</span>
        </p>
      )}
    </>
  );
}

function methodOf({ availability }: Analysis): 'exact' | 'none' {
  return availability.some((each) => each !== null) ? 'exact' : 'none';
}
