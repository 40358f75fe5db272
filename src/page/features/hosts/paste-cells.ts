import type { Command } from '../../../design/commands/command.ts';
import { looksLikeTable } from '../../../design/commands/table/read-table.ts';
import type { TopologyIndex } from '../../../design/graph/topology-index.ts';
import { message } from '../../../design/model/message.ts';
import { cellEditor, writeCell, type OutlineColumn } from './cells.ts';

const label = { en: 'Paste into {count} cells' };

/**
 * Returns one command that writes the lines of a text into the cells of a column, starting at the
 * first row. Undefined if the text is something else, such as spreadsheet rows or part of a design.
 */
export function pasteCells(
  index: TopologyIndex,
  ids: readonly string[],
  column: OutlineColumn,
  text: string,
): Command | undefined {
  const lines = text.replace(/\r?\n$/, '').split(/\r?\n/);
  // A list of names means new rows, not new names.
  if (column === 'name' && (lines.length > 1 || looksLikeTable(text))) return undefined;
  const cells = ids.filter((id) => cellEditor(index, id, column)?.type === 'text');
  if (cells[0] !== ids[0]) return undefined;
  const edits = lines.slice(0, cells.length).map((line, n) => {
    return writeCell(index, cells[n] ?? '', column, line);
  });
  const commands = edits.flatMap((edit) => (edit?.ok === true ? [edit.command] : []));
  if (commands.length < edits.length) return undefined;
  return commands.length === 1
    ? commands[0]
    : { type: 'batch', label: message(label, { count: commands.length }), commands };
}
