import type { ListChoices } from '../design/commands/table/list-row.ts';
import { applyCommand } from '../design/commands/apply.ts';
import { planTable, type TablePlan } from '../design/commands/table/plan-table.ts';
import { readTable, type PastedTable } from '../design/commands/table/read-table.ts';
import { domainChain, indexTopology } from '../design/graph/topology-index.ts';
import { renderMessage } from '../design/model/message.ts';
import type { Topology } from '../design/model/topology.ts';
import { readList } from '../import/configs/tools/read-list.ts';
import { designOfList, editsOfList } from '../import/open/pasted-list.ts';
import { runCommands } from './run-commands.ts';

export function tableOf(text: string): PastedTable {
  const reading = readTable(text);
  if (!reading.ok) throw new Error(renderMessage(reading.message, 'en'));
  return reading.table;
}

export const mergedRows = (design: Topology, text: string) =>
  readList(tableOf(text), { mergedPlaces: true }, design).rows;

export function planRows(design: Topology, text: string): TablePlan {
  return planTable(design, mergedRows(design, text));
}

/** Pastes a host list as the paste dialog does, including the open questions that it records. */
export function addList(design: Topology, text: string, choices: ListChoices = {}): Topology {
  const list = readList(tableOf(text), choices, design);
  return runCommands(design, ...editsOfList(design, list, planTable(design, list.rows)));
}

export function pasteRows(design: Topology, text: string): Topology {
  const { command } = planRows(design, text);
  if (command === undefined) throw new Error('changes nothing');
  const result = applyCommand(design, command);
  if (!result.ok) throw new Error(renderMessage(result.reason, 'en'));
  return result.topology;
}

/** The design that the paste dialog makes from a list if the user accepts its defaults. */
export async function listedDesign(text: string): Promise<Topology> {
  const listed = await designOfList(text, { confirmed: true });
  if (!listed) throw new Error('no cluster');
  return listed;
}

/** Each host as `name addresses roles locations`, in alphabetical order. */
export function hostsAsLines(design: Topology): string[] {
  const index = indexTopology(design);
  return design.hosts
    .map(({ id, name, addresses, failureDomain }) =>
      [
        name,
        ...addresses,
        ...(index.componentsOnHost.get(id) ?? []).map(({ kind }) => kind).toSorted(),
        ...domainChain(index, failureDomain).map((each) => each.name),
      ].join(' '),
    )
    .toSorted();
}
