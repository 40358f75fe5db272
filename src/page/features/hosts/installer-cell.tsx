import type { ReactElement } from 'react';
import { installerOf } from '../../../design/model/control-plane/installer.ts';
import { localized } from '../../../design/model/message.ts';
import { installerIds } from '../../../design/model/schema/cluster.ts';
import { useEdit } from '../../platform/react/edit.ts';
import { useText, useTopologyIndex } from '../../platform/react/workspace.tsx';
import { cellEditCommand } from './cells.ts';
import styles from './hosts.module.css';
import { cellAfterEnter } from './cell-order.ts';
import type { HostsTableCell } from './rows.ts';
import { useHostsTable } from './table-context.ts';

/** Chooses the installer that an import had to assume. Enter keeps the shown one. */
export function InstallerCell({ cell }: { cell: HostsTableCell }): ReactElement {
  const { say, pick } = useText();
  const edit = useEdit();
  const index = useTopologyIndex();
  const { caret, readOnly, rowsNow, onComplete } = useHostsTable();
  const choose = (installer: string): void => void edit(cellEditCommand(index, cell, installer));
  return (
    <select
      className={styles['field']}
      data-cell={cell.key}
      data-mark={cell.open && 'placeholder'}
      aria-label={say(cell.label)}
      // While the installer is only assumed, no option is chosen, so that kubeadm can be chosen too.
      value={cell.open ? '' : cell.value}
      disabled={readOnly}
      onFocus={() => caret.arrive(cell.key, undefined)}
      onChange={({ target }) => choose(target.value)}
      onKeyDown={(event) => {
        if (event.key !== 'Enter') return;
        event.preventDefault();
        choose(cell.value);
        const next = cellAfterEnter(rowsNow(), cell);
        if (next === undefined) onComplete(cell.key);
        else caret.goTo(next.key);
      }}
    >
      {cell.open && (
        <option value="" hidden>
          {cell.value}
        </option>
      )}
      {installerIds.map((installer) => (
        <option key={installer} value={installer}>
          {pick(localized(installerOf({ installer }).name))}
        </option>
      ))}
    </select>
  );
}
