import { useMemo, useState } from 'react';
import { type ListChoices, rowsWithRole } from '../../../design/lists/list-row.ts';
import { shouldReplaceHosts } from '../../../design/lists/replace-hosts.ts';
import { describeSkippedInput, type LeftOut } from '../../../design/model/provenance/left-out.ts';
import type { Topology } from '../../../design/model/topology.ts';
import { mixedClusters } from '../../../import/configs/tools/list-clusters.ts';
import { readListTable } from '../../../import/configs/tools/table-of-config.ts';
import { withLeftOut } from '../../../import/left-out.ts';
import { planListPaste, type ListPlan } from '../../../import/open/pasted-list.ts';
import { parseHostList } from '../../../import/configs/tools/read-list.ts';
import { useTexts } from '../../platform/react/use-texts.ts';
import { SegmentedControl } from '../../ui/segmented-control.tsx';
import styles from './paste.module.css';
import { texts } from './texts.ts';

/** The most removed elements to name. More would push the rows out of the dialog. */
const mostNames = 12;

/**
 * Plans how a pasted list is applied: by adding its hosts, or by replacing those of the design.
 * `choice` is the control to switch, shown if both are possible.
 */
export function usePastedListPlan(
  topology: Topology,
  text: string,
  choices: ListChoices,
  keepsHosts = false,
  skipped?: readonly LeftOut[],
) {
  const t = useTexts(texts);
  const [chosen, setChosen] = useState<'replace' | 'add' | undefined>(
    keepsHosts ? 'add' : undefined,
  );
  const { list, plan, problem, canReplace, isReplacing } = useMemo(() => {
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
  }, [topology, text, choices, chosen, skipped]);
  const removed = plan ? removedNames(topology, plan.after) : [];
  const names = [...removed.slice(0, mostNames), ...(removed.length > mostNames ? ['…'] : [])];
  const choice = canReplace && topology.hosts.length + topology.failureDomains.length > 0 && (
    <div className={styles['use']}>
      <SegmentedControl
        label={t('listUse.label')}
        value={isReplacing ? 'replace' : 'add'}
        onChange={setChosen}
        segments={(['replace', 'add'] as const).map((value) => ({
          value,
          label: t(`listUse.${value}`),
        }))}
      />
      {names.length > 0 && <p>{t('listUse.removed', { names: names.join(t('listUse.comma')) })}</p>}
    </div>
  );
  return { list, plan, problem, isReplacing, choice };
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

function removedNames(before: Topology, after: Topology): string[] {
  return (['hosts', 'endpoints', 'failureDomains'] as const).flatMap((list) => {
    const left = new Set(after[list].map(({ id }) => id));
    return before[list].flatMap(({ id, name }) => (left.has(id) ? [] : name));
  });
}
