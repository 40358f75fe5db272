import type { ListChoices } from '../design/commands/table/list-row.ts';
import { applyCommand } from '../design/commands/apply.ts';
import { planTablePaste, type TablePlan } from '../design/commands/table/plan-table.ts';
import { readTable, type PastedTable } from '../design/commands/table/read-table.ts';
import { domainChain, indexTopology } from '../design/graph/topology-index.ts';
import { renderMessage } from '../design/model/message.ts';
import type { Topology } from '../design/model/topology.ts';
import { parseHostList } from '../import/configs/tools/read-list.ts';
import { importPastedHostList, hostListPasteCommands } from '../import/open/pasted-list.ts';
import { runCommands } from './run-commands.ts';

export function parsePastedTable(text: string): PastedTable {
  const reading = readTable(text);
  if (!reading.ok) throw new Error(renderMessage(reading.message, 'en'));
  return reading.table;
}

export const parseHostRows = (design: Topology, text: string) =>
  parseHostList(parsePastedTable(text), { mergedPlaces: true }, design).rows;

export function planHostImport(design: Topology, text: string): TablePlan {
  return planTablePaste(design, parseHostRows(design, text));
}

/** Pastes a host list as the paste dialog does, including the open questions that it records. */
export function pasteHostList(design: Topology, text: string, choices: ListChoices = {}): Topology {
  const list = parseHostList(parsePastedTable(text), choices, design);
  return runCommands(
    design,
    ...hostListPasteCommands(design, list, planTablePaste(design, list.rows)),
  );
}

export function applyHostRows(design: Topology, text: string): Topology {
  const { command } = planHostImport(design, text);
  if (command === undefined) throw new Error('changes nothing');
  const result = applyCommand(design, command);
  if (!result.ok) throw new Error(renderMessage(result.reason, 'en'));
  return result.topology;
}

/** The design that the paste dialog makes from a list if the user accepts its defaults. */
export async function designFromPastedHosts(text: string): Promise<Topology> {
  const listed = await importPastedHostList(text, { confirmed: true });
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
