import { isEndpointRow, type TypedList } from '../../../design/commands/table/list-row.ts';
import { localizedTexts, message, type Message } from '../../../design/model/message.ts';
import { truncateList } from '../../../design/model/provenance/left-out.ts';
import { isStatusColumn, unusedColumns, unusualStatusCells } from './table-columns.ts';

const texts = localizedTexts({
  port: '{name}: the port {port} in a remark was not used. If clients use it, put it into a column “port”.',
  status:
    'The design has {names}, although the column “{head}” may say otherwise. Remove the rows of hosts that are not in service.',
});

/**
 * Notes on unused cells that may make the design wrong, but not its verdict. So no question of the
 * verdict mentions them.
 */
export function unusedCellNotes(list: TypedList): { name: string; message: Message }[] {
  const ports = list.rows.flatMap((row, at) => {
    const remarks = list.table.rows[at]?.filter((_, column) => !list.table.fields[column]);
    const [, port] = /(?:\bport|端口)[\s:：]*(\d{2,5})\b/i.exec(remarks?.join() ?? '') ?? [];
    const { name, cells } = row;
    return port && port !== '6443' && !cells.port && isEndpointRow(row)
      ? { name, message: message(texts.port, { name, port }) }
      : [];
  });
  const workers = unusedColumns(list)
    .filter(isStatusColumn)
    .flatMap((column) => {
      const names = unusualStatusCells(column, list).flatMap(({ row }) =>
        row.roles.join() === 'worker' ? row.name : [],
      );
      const data = { names: truncateList(names), head: column.head };
      return names[0] ? { name: names[0], message: message(texts.status, data) } : [];
    });
  return [...ports, ...workers];
}
