import { useId, useRef, type ReactNode } from 'react';
import {
  skippedInputLines,
  incompleteImportHeadline,
  type LeftOutLine,
} from '../../../design/model/provenance/left-out.ts';
import { privateValueOf } from '../../../design/model/provenance/private-values.ts';
import { message, type Localized } from '../../../design/model/message.ts';
import { useAction } from '../../platform/react/actions.tsx';
import { useEdit } from '../../platform/react/edit.ts';
import { useTexts } from '../../platform/react/use-texts.ts';
import { useText, useDocument, useSession } from '../../platform/react/workspace.tsx';
import { Button } from '../../ui/button.tsx';
import { SeverityIcon } from '../../ui/severity-icon.tsx';
import styles from './questions.module.css';
import { isConfirmation } from './questions.tsx';
import { texts } from './texts.ts';

const confirmed: Localized = { en: 'Confirm import' };

/** Lists the parts that the import left out or guessed. One button confirms them all. */
export function NotImportedList(): ReactNode {
  const t = useTexts(texts);
  const { say } = useText();
  const edit = useEdit();
  const collect = useAction('download-collect-script');
  const id = useId();
  const list = useRef<HTMLElement>(null);
  const all = useDocument(({ topology }) => topology.checks.leftOut);
  const readOnly = useDocument((state) => state.readOnly);
  const waiting = useSession(
    ({ assessment }) => assessment?.unknown.find(isConfirmation)?.problems,
  );
  const headline = incompleteImportHeadline(all);
  if (all === undefined || headline === undefined) return null;
  const confirm = (): void => {
    // Moves the focus away, because the focused button is removed with the list.
    list.current?.parentElement?.closest<HTMLElement>('[tabindex]')?.focus();
    edit({
      type: 'batch',
      label: message(confirmed),
      commands: [{ type: 'update-settings', part: 'checks', patch: { leftOut: undefined } }],
    });
  };
  const lines = skippedInputLines(all);
  const namesScript = lines.some(({ note }) => say(note).includes('collect.sh'));
  return (
    <section ref={list} className={styles['leftOut']} aria-labelledby={id}>
      <p className={styles['headline']}>
        <SeverityIcon severity="warning" size={16} />
        <span id={id}>{say(headline)}</span>
      </p>
      {!readOnly && (
        <Button size="s" aria-describedby={id} onClick={confirm}>
          {t('confirmImport')}
        </Button>
      )}
      <ul>
        {lines.map((line) => (
          <li key={say(line.whole)}>
            <span>
              {say(line.note)} <span className={styles['place']}>{line.places.join(', ')}</span>
            </span>
            <PrivateValues line={line} />
          </li>
        ))}
      </ul>
      {waiting?.map((problem) => (
        <p key={say(problem)} className={styles['problem']}>
          {say(problem)}
        </p>
      ))}
      {namesScript && (
        <Button size="s" onClick={collect.run}>
          {collect.label}
        </Button>
      )}
      {!readOnly && <p className={styles['place']}>{t('leftOutHint')}</p>}
    </section>
  );
}

/** The cells and comments that the design has stored with the entries of a line. */
function PrivateValues({ line }: { line: LeftOutLine }): ReactNode {
  const t = useTexts(texts);
  const values = line.entries.flatMap((entry) => {
    const value = privateValueOf(entry);
    if (value === undefined) return [];
    return entry.about === undefined ? value : `${entry.about} (${value})`;
  });
  if (values.length === 0) return null;
  return (
    <span className={styles['place']}>{t('privateValues', { values: values.join(', ') })}</span>
  );
}
