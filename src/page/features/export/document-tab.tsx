import { useState, type ReactNode } from 'react';
import { linkingFormats } from '../../../picture/files/drawn/link-picture.ts';
import { useTexts } from '../../platform/react/use-texts.ts';
import { Field } from '../../ui/field.tsx';
import { RadioRow } from '../../ui/radio-row.tsx';
import { ConnectionsDocument } from './connections-document.tsx';
import styles from './export.module.css';
import type { FailuresProps } from './failures.tsx';
import { FormattedDocument } from './formatted-document.tsx';
import { PageDocument } from './page-document.tsx';
import { texts } from './texts.ts';

const targets = [
  'formatted',
  'review',
  'connections',
  ...linkingFormats,
  'html',
  'mermaid',
] as const;

/** The design for a document: a whole page, a table, or text that shows the picture. */
export function DocumentTab(failures: FailuresProps): ReactNode {
  const t = useTexts(texts);
  const [target, setTarget] = useState<(typeof targets)[number]>('formatted');
  return (
    <div className={styles['tab']}>
      <div className={styles['options']}>
        <Field label={t('document.for')} group>
          {(_, labelId) => (
            <fieldset className={styles['rows']} aria-labelledby={labelId}>
              {targets.map((each) => (
                <RadioRow
                  key={each}
                  name="document"
                  checked={target === each}
                  onChoose={() => setTarget(each)}
                >
                  <span>
                    {t(`document.targets.${each}.name`)}
                    <span className={styles['about']}>{t(`document.targets.${each}.about`)}</span>
                  </span>
                </RadioRow>
              ))}
            </fieldset>
          )}
        </Field>
      </div>
      {target === 'formatted' || target === 'review' ? (
        <FormattedDocument isReview={target === 'review'} />
      ) : target === 'connections' ? (
        <ConnectionsDocument />
      ) : (
        <PageDocument target={target} {...failures} />
      )}
    </div>
  );
}
