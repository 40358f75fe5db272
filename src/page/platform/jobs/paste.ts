import { type ListChoices, rowsWithRole } from '../../../design/lists/list-row.ts';
import { shouldReplaceHosts } from '../../../design/lists/replace-hosts.ts';
import { describeSkippedInput, type LeftOut } from '../../../design/model/provenance/left-out.ts';
import type { Topology } from '../../../design/model/topology.ts';
import { mixedClusters } from '../../../import/configs/tools/list-clusters.ts';
import { readListTable } from '../../../import/configs/tools/table-of-config.ts';
import { withLeftOut } from '../../../import/left-out.ts';
import { planListPaste, type ListPlan } from '../../../import/open/pasted-list.ts';
import { parseHostList } from '../../../import/configs/tools/read-list.ts';

export interface PasteInput {
  readonly topology: Topology;
  readonly text: string;
  readonly choices: ListChoices;
  /** Whether the list replaces the hosts of the design or adds to them, if the user has chosen. */
  readonly chosen: 'replace' | 'add' | undefined;
  /** The parts of a workbook that `text` lacks. */
  readonly skipped: readonly LeftOut[] | undefined;
}

/** Reads a pasted list, and plans how it changes the design. */
export function previewPaste({ topology, text, choices, chosen, skipped }: PasteInput) {
  const reading = readListTable(text, '');
  if (!reading.ok) return { problem: reading.message };
  const alone = parseHostList(reading.table, choices);
  const isCluster = rowsWithRole(alone.rows, 'control-plane').length > 0;
  const replaces =
    isCluster && (chosen ? chosen === 'replace' : shouldReplaceHosts(topology, alone.rows));
  const read = replaces ? alone : parseHostList(reading.table, choices, topology);
  const planned = planListPaste(topology, [read], replaces, text);
  const mixed = mixedClusters([read]);
  return {
    list: read,
    plan: withSkippedParts(planned, skipped ?? [], choices),
    problem: mixed[0] ? describeSkippedInput('clusters', mixed, mixed.length) : planned.problem,
    canReplace: isCluster,
    isReplacing: replaces,
  };
}

/** Adds the parts of a file that its text lacks, such as hidden rows, to the points to confirm. */
function withSkippedParts(
  plan: ListPlan,
  skipped: readonly LeftOut[],
  { confirmed }: ListChoices,
): ListPlan {
  const after = confirmed ? plan.after : withLeftOut(plan.after, skipped);
  return { ...plan, after, doubts: [...skipped, ...plan.doubts] };
}
