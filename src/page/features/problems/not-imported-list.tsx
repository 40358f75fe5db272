import { useId, useRef, type ReactNode } from 'react';
import {
  skippedInputLines,
  incompleteImportHeadline,
  type LeftOutLine,
} from '../../../design/model/provenance/left-out.ts';
import { message, type Localized } from '../../../design/model/message.ts';
import { useAction } from '../../platform/react/actions.tsx';
import { useEdit } from '../../platform/react/edit.ts';
import { useTexts } from '../../platform/react/use-texts.ts';
import { useText, useDocument } from '../../platform/react/workspace.tsx';
import { Button } from '../../ui/button.tsx';
import { SeverityIcon } from '../../ui/severity-icon.tsx';
import styles from './questions.module.css';
import { texts } from './texts.ts';

const dismissed: Localized = { en: 'Dismiss a part that was not imported' };

/** Lists the parts that the import left out. The user can dismiss each line. */
export function NotImportedList(): ReactNode {
  const t = useTexts(texts);
  const { say } = useText();
  const edit = useEdit();
  const collect = useAction('download-collect-script');
  const id = useId();
  const list = useRef<HTMLElement>(null);
  const all = useDocument(({ topology }) => topology.checks.leftOut);
  const readOnly = useDocument((state) => state.readOnly);
  const headline = incompleteImportHeadline(all);
  if (all === undefined || headline === undefined) return null;
  const dismiss = ({ entries }: LeftOutLine): void => {
    const left = all.filter((each) => !entries.includes(each));
    const patch = { leftOut: left.length === 0 ? undefined : left };
    // Moves the focus away, because the focused button is removed with its line.
    const next =
      left.length === 0
        ? list.current?.parentElement?.closest<HTMLElement>('[tabindex]')
        : list.current;
    next?.focus();
    edit({
      type: 'batch',
      label: message(dismissed),
      commands: [{ type: 'update-settings', part: 'checks', patch }],
    });
  };
  const lines = skippedInputLines(all);
  const namesScript = lines.some(({ note }) => say(note).includes('collect.sh'));
  return (
    <section ref={list} className={styles['leftOut']} aria-labelledby={id} tabIndex={-1}>
      <p className={styles['headline']}>
        <SeverityIcon severity="warning" size={16} />
        <span id={id}>{say(headline)}</span>
      </p>
      <ul>
        {lines.map((line, at) => (
          <li key={say(line.whole)}>
            <span id={`${id}-${at}`}>
              {say(line.note)} <span className={styles['place']}>{line.places.join(', ')}</span>
            </span>
            {!readOnly && (
              <Button size="s" aria-describedby={`${id}-${at}`} onClick={() => dismiss(line)}>
                {t('dismiss')}
              </Button>
            )}
          </li>
        ))}
      </ul>
      {namesScript && (
        <Button size="s" onClick={collect.run}>
          {collect.label}
        </Button>
      )}
      {!readOnly && <p className={styles['place']}>{t('leftOutHint')}</p>}
    </section>
  );
}
