import { useEffect, useRef, type ReactNode } from 'react';
import type { ExplainedFile } from '../../../bundle/explanations/explain-file.ts';
import type { Remark } from '../../../bundle/bundle.ts';
import { useText } from '../../platform/react/workspace.tsx';
import { useTexts } from '../../platform/react/use-texts.ts';
import { cx } from '../../ui/cx.ts';
import { SeverityIcon, type IconSeverity } from '../../ui/severity-icon.tsx';
import styles from './about-file.module.css';
import type { FileRemarks } from './file-notes.ts';
import { texts } from './texts.ts';

export interface AboutFileProps {
  readonly explained: ExplainedFile | undefined;
  readonly said: FileRemarks;
  /** The line whose reason is highlighted. */
  readonly current: number | undefined;
  readonly onLine: (line: number) => void;
}

/** Explains a file: its purpose, its limits, and the reasons for its lines. */
export function AboutFile({ explained, said, current, onLine }: AboutFileProps): ReactNode {
  const t = useTexts(texts);
  const { pick } = useText();
  const list = useRef<HTMLElement>(null);
  useEffect(() => {
    list.current?.querySelector('[aria-current=true]')?.scrollIntoView({ block: 'nearest' });
  }, [current]);
  return (
    // A scrollable area must be reachable by keyboard.
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex
    <aside ref={list} className={styles['about']} aria-label={t('explain')} tabIndex={0}>
      {explained !== undefined && <p>{pick(explained.about)}</p>}
      <Remarks title={t('lacks')} severity="warning" remarks={said.notes} />
      <Remarks title={t('limits')} severity="info" remarks={said.limits} />
      {explained !== undefined && explained.lines.length > 0 && (
        <>
          <h4>{t('reasons')}</h4>
          <ol className={styles['lines']}>
            {explained.lines.map(({ line, text, reason, source }) => (
              <li key={line}>
                <button
                  type="button"
                  className={cx(styles['line'], line === current && styles['current'])}
                  aria-current={line === current}
                  onClick={() => onLine(line)}
                >
                  <span className={styles['number']}>{line}</span>
                  <code>{text}</code>
                </button>
                <p>{pick(reason)}</p>
                <p className={styles['source']}>{t('source', { source })}</p>
              </li>
            ))}
          </ol>
        </>
      )}
    </aside>
  );
}

interface RemarksProps {
  readonly title: string;
  readonly severity: IconSeverity;
  readonly remarks: readonly Remark[];
}

function Remarks({ title, severity, remarks }: RemarksProps): ReactNode {
  const { say } = useText();
  if (remarks.length === 0) return null;
  return (
    <>
      <h4>{title}</h4>
      <ul className={styles['remarks']}>
        {remarks.map(({ message }) => (
          <li key={say(message)}>
            <SeverityIcon severity={severity} />
            <span>{say(message)}</span>
          </li>
        ))}
      </ul>
    </>
  );
}
