import type { ReactElement } from 'react';
import { useDocument, useSession } from '../../platform/react/workspace.tsx';
import { useTexts } from '../../platform/react/use-texts.ts';
import { elementProblems } from './element-problems.ts';
import styles from './inspector.module.css';
import { CloseInspector, ProblemTexts, Section } from './parts.tsx';
import { PropertyFields, PropertySection } from './property-section.tsx';
import { shownRows, useSettings } from './subject.ts';
import { texts } from './texts.ts';
import { useAskedSetting } from './use-asked-setting.ts';

/** Settings of the whole design, shown while nothing is selected. */
export function SettingsForm(): ReactElement {
  const t = useTexts(texts);
  useAskedSetting();
  const topology = useDocument((state) => state.topology);
  const diagnostics = useSession((state) => state.assessment?.diagnostics);
  const parts = ['cluster', 'network'] as const;
  const { byField, others } = elementProblems(
    diagnostics ?? [],
    parts,
    parts.flatMap((part) => shownRows(part, [topology[part]]).map(([name]) => name)),
  );
  const cluster = useSettings('cluster', byField);
  const network = useSettings('network', byField);
  return (
    <>
      <header className={styles['header']}>
        <div className={styles['title']}>
          <h2 className={styles['heading']}>{t('settings')}</h2>
          <p className={styles['kind']}>{t('wholeDesign')}</p>
        </div>
        <CloseInspector />
      </header>
      <div className={styles['top']}>
        <ProblemTexts findings={others} />
      </div>
      <Section title={t('sections.design')}>
        <PropertyFields subject={useSettings('metadata')} />
        <PropertyFields subject={useSettings('checks')} />
      </Section>
      <Section title={t('sections.kubernetes')}>
        <PropertyFields subject={cluster} />
      </Section>
      <PropertySection group="controlPlane" subjects={[cluster]} />
      <PropertySection group="network" subjects={[cluster, network]} />
      <PropertySection group="installation" subjects={[cluster]} />
    </>
  );
}
