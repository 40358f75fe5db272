import { useState, type ReactNode } from 'react';
import { useAction } from '../../platform/react/actions.tsx';
import { askForValue } from '../../platform/react/ask-for-address.ts';
import { useEdit } from '../../platform/react/edit.ts';
import { useTexts } from '../../platform/react/use-texts.ts';
import { useText, useWorkspace, useDocument } from '../../platform/react/workspace.tsx';
import type { Assessment, ValueToFill } from '../../store/assessment.ts';
import { Button } from '../../ui/button.tsx';
import styles from './questions.module.css';
import { texts } from './texts.ts';

/** Rows that are shown at first, and added by each “more”. */
const portion = { first: 12, next: 100 } as const;

/** The values that the config files still need. Each leads to its field, and an example can be kept. */
export function ToFill({ rows }: { readonly rows: Assessment['toFill'] }): ReactNode {
  const t = useTexts(texts);
  const [most, setMost] = useState<number>(portion.first);
  const assign = useAction('assign-addresses');
  const hasAddresses = rows.some(([first]) => first?.what === 'address');
  return (
    <section className={styles['questions']} aria-label={t('toFill.label')}>
      <p className={styles['heading']}>
        <b>{t('toFill.count', { count: rows.length })}</b>
        {hasAddresses && assign.enabled && (
          <Button size="s" onClick={assign.run}>
            {assign.label}
          </Button>
        )}
      </p>
      <p className={styles['unstated']}>{t('toFill.until')}</p>
      <ul>
        {rows
          .slice(0, most)
          .flatMap((row) =>
            row.map((value, at) => (
              <Value key={`${value.what} ${value.element}`} value={value} isFurther={at > 0} />
            )),
          )}
      </ul>
      {most < rows.length && (
        <Button size="s" onClick={() => setMost(most + portion.next)}>
          {t('unstatedMore', { count: Math.min(portion.next, rows.length - most) })}
        </Button>
      )}
    </section>
  );
}

/** A further value of a host is indented, because the count has one for each host. */
function Value({ value, isFurther }: { value: ValueToFill; isFurther: boolean }): ReactNode {
  const t = useTexts(texts);
  const { say } = useText();
  const edit = useEdit();
  const { document, session } = useWorkspace();
  const readOnly = useDocument((state) => state.readOnly);
  const { offer, example } = value;
  const name = say(value.name);
  const shown = offer?.value ?? example;
  return (
    <li className={styles['value']} data-further={isFurther || undefined}>
      <span>{name}</span>
      <button
        type="button"
        className={styles['open']}
        aria-label={t('toFill.enter', { name })}
        onClick={() => askForValue(session, document.getState().topology, value)}
      >
        {shown ?? t('enter')}
      </button>
      {offer !== null && !readOnly && (
        <Button
          size="s"
          aria-label={t('toFill.keepNamed', { name, value: offer.value })}
          onClick={() => edit(offer.command)}
        >
          {t('toFill.keep')}
        </Button>
      )}
    </li>
  );
}
