import type { ReactNode } from 'react';
import { useTexts } from '../../platform/react/use-texts.ts';
import styles from './export.module.css';
import { texts } from './texts.ts';

export interface ExportTabProps {
  readonly options: ReactNode;
  /** Buttons below the options, the most useful last. */
  readonly actions: ReactNode;
  /** What will leave the page. */
  readonly children: ReactNode;
}

/** Options on the left, and what they give on the right. Below each other on a small screen. */
export function ExportTab({ options, actions, children }: ExportTabProps): ReactNode {
  return (
    <div className={styles['tab']}>
      <div className={styles['options']}>{options}</div>
      <ExportOutput actions={actions}>{children}</ExportOutput>
    </div>
  );
}

/** The parts of a tab after its options. */
export function ExportOutput({ actions, children }: Omit<ExportTabProps, 'options'>): ReactNode {
  const t = useTexts(texts);
  return (
    <>
      <div className={styles['actions']}>{actions}</div>
      {/* oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- the keyboard must be able to scroll it */}
      <section className={styles['preview']} aria-label={t('preview')} tabIndex={0}>
        {children}
      </section>
    </>
  );
}
