import { useEffect, useMemo, useState, type ReactNode } from 'react';
import { softwareInCell } from '../../../design/commands/table/programs.ts';
import { applyCommand } from '../../../design/commands/apply.ts';
import type { Command } from '../../../design/commands/command.ts';
import { commandLabel } from '../../../design/commands/describe-command.ts';
import type { ColumnFields, Table } from '../../../design/commands/table/column-fields.ts';
import { replacesHosts, withListedHosts } from '../../../design/commands/table/draw-list.ts';
import { planTable, type TablePlan } from '../../../design/commands/table/plan-table.ts';
import type { TableField } from '../../../design/commands/table/words.ts';
import { blankTopology } from '../../../design/model/blank-topology.ts';
import type { Topology } from '../../../design/model/topology.ts';
import { markUnusedParts } from '../../../import/open/pasted-list.ts';
import { designOfRows } from '../../../import/open/rows-design.ts';
import { useTexts } from '../../platform/react/use-texts.ts';
import { SegmentedControl } from '../../ui/segmented-control.tsx';
import styles from './paste.module.css';
import { texts } from './texts.ts';

type Use = 'replace' | 'add';

interface PastedList {
  /** As it was read, before the user chose any column. */
  readonly table: Table;
  readonly rows: readonly (readonly string[])[];
  readonly fields: ColumnFields;
  readonly merged: readonly TableField[];
}

interface ListChange {
  readonly command: Command;
  readonly after: Topology;
}

/** More names would push the rows out of the dialog. */
const mostNames = 12;

/**
 * What a pasted list does: it adds its hosts, or it replaces those of the design. `choice` lets the
 * user say which, if both are possible.
 */
export function useListUse(
  topology: Topology,
  list: PastedList | undefined,
): {
  readonly plan: TablePlan | undefined;
  /** Undefined while the rows are being read, and if they change nothing. */
  readonly change: ListChange | undefined;
  readonly isReplacing: boolean;
  readonly choice: ReactNode;
} {
  const t = useTexts(texts);
  const [chosen, setChosen] = useState<Use>();
  const alone = useListAlone(list);
  const listed = alone?.listed;
  const isEmpty = topology.hosts.length + topology.failureDomains.length === 0;
  const isReplacing =
    listed !== undefined && (chosen ? chosen === 'replace' : replacesHosts(topology, listed));
  const plan = useMemo(
    () =>
      isReplacing ? alone?.plan : list && planTable(topology, list.rows, list.fields, list.merged),
    [isReplacing, alone, list, topology],
  );
  const isRead = alone?.list === list;
  const namesSoftware = list?.rows.some((row) => softwareInCell(row[list.fields.indexOf('role')]));
  const change = useMemo((): ListChange | undefined => {
    if (!isRead || plan?.command === undefined) return undefined;
    const label = commandLabel(topology, plan.command);
    const base = isReplacing ? withListedHosts(topology, listed, namesSoftware) : topology;
    const mark = list && markUnusedParts(base, list.table, list.fields, plan.rows)[0];
    let command = plan.command;
    if (isReplacing) {
      // In a batch, what the list leaves unknown could count as answered.
      const marked = mark && applyCommand(base, mark);
      command = { type: 'restore-version', label, topology: marked?.ok ? marked.topology : base };
    } else if (mark) command = { type: 'batch', label, commands: [command, mark] };
    const result = applyCommand(topology, command);
    // The dialog says the reason of a refusal when the rows are applied.
    return { command, after: result.ok ? result.topology : topology };
  }, [isRead, plan, isReplacing, list, listed, topology, namesSoftware]);
  const removed = isReplacing && change ? removedNames(topology, change.after) : [];
  const names = [...removed.slice(0, mostNames), ...(removed.length > mostNames ? ['…'] : [])];
  return {
    plan,
    change,
    isReplacing,
    choice: listed !== undefined && !isEmpty && (
      <div className={styles['use']}>
        <SegmentedControl<Use>
          label={t('listUse.label')}
          value={isReplacing ? 'replace' : 'add'}
          onChange={setChosen}
          segments={[
            { value: 'replace', label: t('listUse.replace') },
            { value: 'add', label: t('listUse.add') },
          ]}
        />
        {names.length > 0 && (
          <p>{t('listUse.removed', { names: names.join(t('listUse.comma')) })}</p>
        )}
      </div>
    ),
  };
}

interface ListAlone {
  readonly list: PastedList;
  readonly plan: TablePlan;
  /** Undefined if the rows are no cluster. */
  readonly listed: Topology | undefined;
}

/** The rows without the design. The last result stays until the next is ready, so nothing flickers. */
function useListAlone(list: PastedList | undefined): ListAlone | undefined {
  const [alone, setAlone] = useState<ListAlone>();
  useEffect(() => {
    if (list === undefined) return undefined;
    let isCurrent = true;
    const plan = planTable(blankTopology(), list.rows, list.fields, list.merged);
    const pasted = plan.command && applyCommand(blankTopology(), plan.command);
    const reading = pasted?.ok
      ? designOfRows(list.rows, list.fields, plan.rows, pasted.topology)
      : undefined;
    void Promise.resolve(reading).then((listed) => isCurrent && setAlone({ list, plan, listed }));
    return () => {
      isCurrent = false;
    };
  }, [list]);
  return list && alone;
}

function removedNames(before: Topology, after: Topology): string[] {
  return (['hosts', 'endpoints', 'failureDomains'] as const).flatMap((list) => {
    const left = new Set(after[list].map(({ id }) => id));
    return before[list].flatMap(({ id, name }) => (left.has(id) ? [] : name));
  });
}
