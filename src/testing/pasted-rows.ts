import { applyCommand } from '../design/commands/apply.ts';
import { planTable, type TablePlan } from '../design/commands/table/plan-table.ts';
import { isOwnTable, readTable, type PastedTable } from '../design/commands/table/read-table.ts';
import { renderMessage } from '../design/model/message.ts';
import type { Topology } from '../design/model/topology.ts';

export function tableOf(text: string): PastedTable {
  const reading = readTable(text);
  if (!reading.ok) throw new Error(renderMessage(reading.message, 'en'));
  return reading.table;
}

export function planRows(design: Topology, text: string): TablePlan {
  const table = tableOf(text);
  return planTable(design, table.rows, table.fields, !isOwnTable(table));
}

export function pasteRows(design: Topology, text: string): Topology {
  const { command } = planRows(design, text);
  if (command === undefined) throw new Error('changes nothing');
  const result = applyCommand(design, command);
  if (!result.ok) throw new Error(renderMessage(result.reason, 'en'));
  return result.topology;
}
