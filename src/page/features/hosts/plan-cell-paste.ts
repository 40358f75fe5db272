import type { Command } from '../../../design/commands/command.ts';
import {
  mostCellsFitField,
  type ColumnFields,
} from '../../../design/commands/table/column-fields.ts';
import { pasteLabel } from '../../../design/commands/table/plan-table.ts';
import type { TopologyIndex } from '../../../design/graph/topology-index.ts';
import { localizedTexts, message, type Message } from '../../../design/model/message.ts';
import { hostRoleOfName } from '../../../import/configs/text/role-of-name.ts';
import { parseHostList } from '../../../import/configs/tools/read-list.ts';
import { readListTable } from '../../../import/configs/tools/table-of-config.ts';
import { planListPaste, listPasteCommand } from '../../../import/open/pasted-list.ts';
import type { HostsCell } from '../../store/hosts-cell.ts';
import { cellEditCommand } from './cells.ts';
import { hostRows, type HostRow } from './rows.ts';

const texts = localizedTexts({
  tooMany:
    'Nothing was pasted. The clipboard has {count} rows, but the table has only {left} from this cell on.',
});

export type PastedCells =
  /** A single value, which the input pastes as usual. */
  | { readonly is: 'text' }
  | { readonly is: 'edit'; readonly command: Command }
  /** Rows that add hosts or have mistakes, and so need a preview. */
  | { readonly is: 'list' }
  | { readonly is: 'refused'; readonly reason: Message };

/**
 * Decides what to do with text that is pasted into the cell `at`. Rows are matched to hosts by
 * name and role. Only if they have neither do they fill the table downwards from that cell.
 */
export function planCellPaste(index: TopologyIndex, at: HostsCell, text: string): PastedCells {
  const rows = hostRows(index);
  const first = rows.findIndex(({ id }) => id === at.element);
  if (first < 0 || !/[\t\n]/.test(text.trim())) return { is: 'text' };
  const reading = readListTable(text, '');
  if (!reading.ok) return { is: 'refused', reason: reading.message };
  const { table } = reading;
  const names = new Set(rows.map(({ cells }) => cells.name.value.toLowerCase()));
  const list = parseHostList(table, { mergedRoles: false }, index.topology);
  const isColumn = table.fields.length === 1;
  const isMatched = list.rows.some(
    ({ name, roles }) =>
      roles[0] ?? hostRoleOfName(name) ?? (!isColumn && names.has(name.toLowerCase())),
  );
  if (isMatched && (!isColumn || at.what === 'name')) {
    const plan = planListPaste(index.topology, [list], false, text);
    const changes = new Set(plan.rows.map(({ change }) => change));
    return changes.has('change') && !changes.has('add') && !changes.has('wrong')
      ? { is: 'edit', command: listPasteCommand(plan) }
      : { is: 'list' };
  }
  // Keeps empty lines, so that the values below them go to the right rows.
  const lines = text
    .trimEnd()
    .split(/\r?\n/)
    .map((line) => line.split('\t').map((each) => each.trim()));
  const below = rows.slice(first);
  if (table.heads !== undefined) return { is: 'list' };
  if (at.what === 'name') {
    const isPlain = table.fields.every((field) =>
      ['name', 'address', 'interface'].includes(field ?? ''),
    );
    return isPlain && table.fields.includes('name') && table.rows.length <= below.length
      ? fillRowsDown(index, below, table.rows, table.fields)
      : { is: 'list' };
  }
  if (table.fields.length > 1 && !mostCellsFitField(lines, 0, 'address')) return { is: 'list' };
  if (lines.length > below.length) {
    return {
      is: 'refused',
      reason: message(texts.tooMany, { count: lines.length, left: below.length }),
    };
  }
  return fillRowsDown(
    index,
    below,
    lines,
    at.what === 'address' ? ['address', 'interface'] : ['interface'],
  );
}

function fillRowsDown(
  index: TopologyIndex,
  rows: readonly HostRow[],
  lines: readonly (readonly string[])[],
  fields: ColumnFields,
): PastedCells {
  const commands = lines.flatMap((line, at) => {
    const { id: element = '', cells } = rows[at] ?? {};
    return (['name', 'address', 'interface'] as const).flatMap((what) => {
      const value = line[fields.indexOf(what)] ?? '';
      // Any host accepts an interface, even if its row has no interface cell.
      const isThere = what === 'interface' ? index.hosts.has(element) : cells?.[what] !== undefined;
      return value === '' || !isThere ? [] : [cellEditCommand(index, { what, element }, value)];
    });
  });
  return { is: 'edit', command: { type: 'batch', label: pasteLabel(lines.length), commands } };
}
