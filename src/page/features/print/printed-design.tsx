import { useLayoutEffect, useMemo, useState, type ReactElement } from 'react';
import { createPortal } from 'react-dom';
import { describeVerdict } from '../../../verdict/analysis/describe.ts';
import {
  availabilityText,
  downtimeText,
} from '../../../verdict/analysis/exact/availability-text.ts';
import { availabilityFigure } from '../../../verdict/analysis/exact/figures.ts';
import { usedFigures } from '../../../verdict/analysis/exact/used-figures.ts';
import { shortTopologyHash } from '../../../design/persistence/topology-hash.ts';
import { drawPicture } from '../../../picture/drawn/draw-picture.ts';
import { wholeStatement } from '../../../verdict/statement/statement.ts';
import { PictureImage } from '../../platform/react/picture-image.tsx';
import { useSession, useText, useTopologyIndex } from '../../platform/react/workspace.tsx';
import { useTexts } from '../../platform/react/use-texts.ts';
import { useTime } from '../../platform/react/use-time.ts';
import type { Assessment } from '../../store/assessment.ts';
import { PrintedProblems } from './printed-problems.tsx';
import styles from './print.module.css';
import { texts } from './texts.ts';

/** Class of the root element while there is a printed version, which hides the page itself. */
const printing = styles['printing'] ?? '';

/** Printed version of the page: picture, verdict, problems and assumptions. */
export function PrintedDesign(): ReactElement {
  const t = useTexts(texts);
  const { language } = useText();
  const { topology } = useTopologyIndex();
  const assessment = useSession((state) => state.assessment);
  const [now] = useState(() => new Date());
  const date = useTime();
  const { name, description } = topology.metadata;
  useLayoutEffect(() => {
    const { classList } = document.documentElement;
    classList.add(printing);
    return () => classList.remove(printing);
  }, []);
  return createPortal(
    <article className={styles['paper']} lang={language}>
      <header>
        <h1>{name.trim() || t('unnamed')}</h1>
        <p className={styles['quiet']}>
          {t('printed', { date: date(now), hash: shortTopologyHash(topology) })}
        </p>
        {description.trim() !== '' && <p className={styles['description']}>{description}</p>}
      </header>
      <Picture />
      {assessment !== null && topology.components.length > 0 && (
        <>
          {assessment.statement.state !== 'sketch' && <Survival {...assessment} />}
          <PrintedProblems findings={assessment.diagnostics} waived={assessment.waived} />
          <Assumptions />
        </>
      )}
    </article>,
    document.body,
  );
}

function Picture(): ReactElement | null {
  const t = useTexts(texts);
  const { language } = useText();
  const index = useTopologyIndex();
  const picture = useMemo(
    () => drawPicture(index, { theme: 'light', language, title: false }),
    [index, language],
  );
  const { hosts, failureDomains, endpoints } = index.topology;
  if (hosts.length + failureDomains.length + endpoints.length === 0) return null;
  return <PictureImage className={styles['picture']} picture={picture} alt={t('picture')} />;
}

function Survival({ statement, verdict }: Pick<Assessment, 'statement' | 'verdict'>): ReactElement {
  const t = useTexts(texts);
  const { say } = useText();
  const index = useTopologyIndex();
  const availability = useSession((state) => state.assessment?.availability ?? null);
  return (
    <section className={styles['together']}>
      <h2>{t('survives')}</h2>
      <p>{say(wholeStatement(statement))}</p>
      {availability !== null && (
        <p>
          {t('available', {
            percent: say(availabilityText(availability.own.unavailability)),
            time: say(downtimeText(availability.own.minutesPerYear)),
          })}
        </p>
      )}
      <table>
        <thead>
          <tr>
            <th>{t('failuresOf')}</th>
            <th className={styles['number']}>{t('inDesign')}</th>
            <th className={styles['number']}>{t('survivesAny')}</th>
            <th>{t('tooMuch')}</th>
          </tr>
        </thead>
        <tbody>
          {describeVerdict(index, verdict).map((part) => (
            <tr key={part.kind}>
              <th scope="row">{t(`kinds.${part.kind}`)}</th>
              <td className={styles['number']}>{part.elements}</td>
              <td className={styles['number']}>
                {part.exhaustive ? part.tolerated : t('atLeast', { count: part.tolerated })}
              </td>
              <td>{part.weakest === null ? t('none') : say(part.weakest)}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </section>
  );
}

/** The assumptions behind the availability. */
function Assumptions(): ReactElement | null {
  const t = useTexts(texts);
  const { say, pick } = useText();
  const index = useTopologyIndex();
  const { figures, overrides } = useMemo(() => usedFigures(index), [index]);
  const { topology } = index;
  if (figures.length === 0) return null;
  return (
    <section className={styles['together']}>
      <h2>{t('assumptions')}</h2>
      <p>{t('assumed')}</p>
      <table>
        <thead>
          <tr>
            <th>{t('what')}</th>
            <th className={styles['number']}>{t('upByItself')}</th>
            <th>{t('source')}</th>
          </tr>
        </thead>
        <tbody>
          {figures.map(({ key, name, source }) => (
            <tr key={key}>
              <th scope="row">{pick(name)}</th>
              <td className={styles['number']}>
                {say(availabilityText(1 - availabilityFigure(topology, key)))}
              </td>
              <td>
                {topology.assumptions.availability[key] === undefined ? pick(source) : t('own')}
              </td>
            </tr>
          ))}
        </tbody>
      </table>
      {overrides > 0 && <p>{t('overrides', { count: overrides })}</p>}
    </section>
  );
}
