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

/**
 * A button that accepts Quorate's defaults for values that an import did not find, such as versions
 * and networks. They suit a new cluster.
 */
export function KeepUsual(): ReactNode {
  const t = useTexts(texts);
  const index = useTopologyIndex();
  const edit = useEdit();
  const { readOnly, caret, rowsNow, onComplete } = useTable();
  // Excludes example addresses and interfaces. They are rarely right, so the user must accept each
  // one.
  const commands = openValues(index).flatMap((open) =>
    open.example === undefined ? (acceptValue(index.topology, open) ?? []) : [],
  );
  if (readOnly || commands.length < 2) return null;
  const acceptDefaults = (): void => {
    if (!edit({ type: 'batch', label: message(undoStep), commands }).ok) return;
    const next = nextOpenCell(rowsNow(), '');
    if (next === undefined) onComplete('');
    else caret.goTo(next.key);
  };
  return (
    <div className={styles['tools']}>
      <Button onClick={acceptDefaults}>{t('keepUsual', { count: commands.length })}</Button>
    </div>
  );
}
