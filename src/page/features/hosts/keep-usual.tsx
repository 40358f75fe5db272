import type { ReactNode } from 'react';
import { acceptValue } from '../../../design/commands/state-value.ts';
import { message, type Localized } from '../../../design/model/message.ts';
import { openValues } from '../../../design/site/open-values.ts';
import { useEdit } from '../../platform/react/edit.ts';
import { useTexts } from '../../platform/react/use-texts.ts';
import { useTopologyIndex } from '../../platform/react/workspace.tsx';
import { Button } from '../../ui/button.tsx';
import styles from './hosts.module.css';
import { nextOpenCell } from './rows.ts';
import { useTable } from './table-context.ts';
import { texts } from './texts.ts';

const undoStep: Localized = { en: 'Keep the suggested values' };

/** An inventory may say nothing of the version and the networks. A new cluster can take Quorate's. */
export function KeepUsual(): ReactNode {
  const t = useTexts(texts);
  const index = useTopologyIndex();
  const edit = useEdit();
  const { readOnly, caret, rowsNow, onComplete } = useTable();
  // Examples of addresses and interfaces are rarely right, so each is kept on its own.
  const commands = openValues(index).flatMap((open) =>
    open.example === undefined ? (acceptValue(index.topology, open) ?? []) : [],
  );
  if (readOnly || commands.length < 2) return null;
  const keep = (): void => {
    if (!edit({ type: 'batch', label: message(undoStep), commands }).ok) return;
    const next = nextOpenCell(rowsNow(), '');
    if (next === undefined) onComplete('');
    else caret.goTo(next.key);
  };
  return (
    <div className={styles['tools']}>
      <Button onClick={keep}>{t('keepUsual', { count: commands.length })}</Button>
    </div>
  );
}
