import { useId, useState, type ReactElement } from 'react';
import { useWorkspace } from '../../../platform/react/workspace.tsx';
import { useTexts } from '../../../platform/react/use-texts.ts';
import { Button } from '../../../ui/button.tsx';
import { TAKES_ALL } from '../../../ui/editing-target.ts';
import styles from './empty-canvas.module.css';
import { texts } from '../texts.ts';

/** Ten hosts in two data centres and a witness, as rows of a spreadsheet. */
const example = [
  ['name', 'ip', 'site', 'role'],
  ['fra-lb-01', '10.20.1.5', 'FRA-1', 'HAProxy + keepalived'],
  ['muc-lb-01', '10.20.2.5', 'MUC-2', 'HAProxy + keepalived'],
  ['fra-cp-01', '10.20.1.11', 'FRA-1', 'master'],
  ['fra-cp-02', '10.20.1.12', 'FRA-1', 'master'],
  ['muc-cp-01', '10.20.2.11', 'MUC-2', 'master'],
  ['fra-etcd-01', '10.20.1.21', 'FRA-1', 'etcd'],
  ['fra-etcd-02', '10.20.1.22', 'FRA-1', 'etcd'],
  ['muc-etcd-01', '10.20.2.21', 'MUC-2', 'etcd'],
  ['muc-etcd-02', '10.20.2.22', 'MUC-2', 'etcd'],
  ['wit-etcd-01', '10.20.9.21', 'WITNESS', 'etcd'],
]
  .map((row) => row.join('\t'))
  .join('\n');

/**
 * A text field for the host list of a new design. It passes its text on as a paste event, so it
 * accepts everything that can be pasted on the canvas.
 */
export function HostListInput(): ReactElement {
  const t = useTexts(texts);
  const { session } = useWorkspace();
  const [typed, setTyped] = useState('');
  const id = useId();
  const submitAsPaste = (): void => {
    const clipboardData = new DataTransfer();
    clipboardData.setData('text/plain', typed);
    dispatchEvent(new ClipboardEvent('paste', { clipboardData, cancelable: true }));
  };
  return (
    <section className={styles['door']}>
      <h3>
        <label htmlFor={id}>{t('empty.list')}</label>
      </h3>
      <textarea
        {...TAKES_ALL}
        id={id}
        className={styles['list']}
        rows={3}
        spellCheck={false}
        autoCapitalize="off"
        placeholder={example.split('\n').slice(3, 6).join('\n').replaceAll('\t', '    ')}
        value={typed}
        onChange={(event) => setTyped(event.target.value)}
      />
      <p>
        {t('empty.listText')}{' '}
        {typed.trim() === '' ? (
          <button
            type="button"
            className={styles['all']}
            onClick={() => session.getState().set({ dialog: { id: 'paste-rows', text: example } })}
          >
            {t('empty.try')}
          </button>
        ) : (
          <Button size="s" variant="primary" onClick={submitAsPaste}>
            {t('empty.read')}
          </Button>
        )}
      </p>
    </section>
  );
}
