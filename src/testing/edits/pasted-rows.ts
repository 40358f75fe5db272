import type { Table } from '../../design/lists/column-fields.ts';
import type { ListChoices } from '../../design/lists/list-row.ts';
import { planTablePaste, type TablePlan } from '../../design/lists/plan-table.ts';
import { domainChain, indexTopology } from '../../design/graph/topology-index.ts';
import { blankTopology } from '../../design/model/blank-topology.ts';
import { renderMessage } from '../../design/model/message.ts';
import type { Topology } from '../../design/model/topology.ts';
import { parseHostList } from '../../import/configs/tools/read-list.ts';
import { readListTable } from '../../import/configs/tools/table-of-config.ts';
import { listPasteCommand, planListPaste } from '../../import/open/pasted-list.ts';
import { runCommands } from './run-commands.ts';

export function parsePastedTable(text: string): Table {
  const reading = readListTable(text, '');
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
  return runCommands(design, listPasteCommand(planListPaste(design, [list], false, text)));
}

export function applyHostRows(design: Topology, text: string): Topology {
  const plan = planHostImport(design, text);
  if (plan.after === design) throw new Error('changes nothing');
  return runCommands(design, listPasteCommand(plan));
}

/** The design after “Replace the hosts” in the paste dialog. */
export function designFromPastedHosts(
  text: string,
  design = blankTopology(),
  choices: ListChoices = {},
): Topology {
  const list = parseHostList(parsePastedTable(text), choices);
  return runCommands(design, listPasteCommand(planListPaste(design, [list], true, text)));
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
