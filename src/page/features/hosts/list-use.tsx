import { useEffect, useMemo, useState, type ReactNode } from 'react';
import type { TypedList, ListChoices } from '../../../design/commands/table/list-row.ts';
import { softwareInCell } from '../../../design/commands/table/programs.ts';
import { applyCommand } from '../../../design/commands/apply.ts';
import type { Command } from '../../../design/commands/command.ts';
import type { Table } from '../../../design/commands/table/column-fields.ts';
import { shouldReplaceHosts, withListedHosts } from '../../../design/commands/table/draw-list.ts';
import {
  pasteLabel,
  planTablePaste,
  type TablePlan,
} from '../../../design/commands/table/plan-table.ts';
import type { Topology } from '../../../design/model/topology.ts';
import {
  importPastedHostList,
  hostListPasteCommands,
  withoutSupersededLeftOut,
} from '../../../import/open/pasted-list.ts';
import { parseHostList } from '../../../import/configs/tools/read-list.ts';
import { useTexts } from '../../platform/react/use-texts.ts';
import { SegmentedControl } from '../../ui/segmented-control.tsx';
import styles from './paste.module.css';
import { texts } from './texts.ts';

type Use = 'replace' | 'add';

interface PastedList {
  readonly text: string;
  readonly table: Table;
  readonly choices: ListChoices;
}

interface ListChange {
  readonly command: Command;
  readonly after: Topology;
}

/** The most removed elements to name. More would push the rows out of the dialog. */
const mostNames = 12;

/**
 * Plans how a pasted list is applied: by adding its hosts, or by replacing those of the design.
 * `choice` is the control to switch, shown if both are possible.
 */
export function usePastedListPlan(
  topology: Topology,
  pasted: PastedList | undefined,
): {
  readonly list: TypedList | undefined;
  /** The number of rows that add or change something. */
  readonly taken: number;
  readonly plan: TablePlan | undefined;
  /** Undefined while the rows are being read, and if they change nothing. */
  readonly change: ListChange | undefined;
  readonly isReplacing: boolean;
  readonly choice: ReactNode;
} {
  const t = useTexts(texts);
  const [chosen, setChosen] = useState<Use>();
  const alone = useHostListAsDesign(pasted);
  const listed = alone?.listed;
  const isEmpty = topology.hosts.length + topology.failureDomains.length === 0;
  const isReplacing =
    listed !== undefined && (chosen ? chosen === 'replace' : shouldReplaceHosts(topology, listed));
  const list = useMemo(
    () => pasted && parseHostList(pasted.table, pasted.choices, isReplacing ? undefined : topology),
    [pasted, isReplacing, topology],
  );
  const plan = useMemo(
    () => list && (isReplacing ? hostReplacementPlan(list) : planTablePaste(topology, list.rows)),
    [isReplacing, list, topology],
  );
  const taken =
    plan?.rows.filter(({ change }) => change === 'add' || change === 'change').length ?? 0;
  const isRead = alone?.pasted === pasted;
  const change = useMemo((): ListChange | undefined => {
    if (!isRead || !list || !plan || plan.problem || taken === 0) return undefined;
    const label = pasteLabel(taken);
    const namesSoftware = list.rows.some(({ cells }) => softwareInCell(cells.role));
    const command: Command = isReplacing
      ? {
          type: 'restore-version',
          label,
          topology: withListedHosts(
            withoutSupersededLeftOut(topology, list),
            listed,
            namesSoftware,
          ),
        }
      : { type: 'batch', label, commands: hostListPasteCommands(topology, list, plan) };
    const result = applyCommand(topology, command);
    // A refused command is returned too. The dialog shows the reason when the user applies it.
    return { command, after: result.ok ? result.topology : topology };
  }, [isRead, plan, isReplacing, list, listed, topology, taken]);
  const removed = isReplacing && change ? removedNames(topology, change.after) : [];
  const names = [...removed.slice(0, mostNames), ...(removed.length > mostNames ? ['…'] : [])];
  return {
    list,
    taken,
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

/**
 * The plan for a list that replaces the hosts. Its rows have no commands, because the importer
 * builds the hosts.
 */
function hostReplacementPlan(list: TypedList): TablePlan {
  const rows = list.rows.map(
    ({ isUnusable, problems }) =>
      ({ change: isUnusable ? 'wrong' : 'add', commands: [], problems }) as const,
  );
  return { rows, problem: undefined, command: undefined };
}

/**
 * Imports the pasted list as a separate design. Keeps the previous result until the next is ready,
 * to avoid flicker.
 */
function useHostListAsDesign(pasted: PastedList | undefined) {
  const [alone, setAlone] = useState<{ pasted: PastedList; listed: Topology | undefined }>();
  useEffect(() => {
    if (pasted === undefined) return undefined;
    let isCurrent = true;
    void importPastedHostList(pasted.text, pasted.choices).then(
      (listed) => isCurrent && setAlone({ pasted, listed }),
    );
    return () => {
      isCurrent = false;
    };
  }, [pasted]);
  return pasted && alone;
}

function removedNames(before: Topology, after: Topology): string[] {
  return (['hosts', 'endpoints', 'failureDomains'] as const).flatMap((list) => {
    const left = new Set(after[list].map(({ id }) => id));
    return before[list].flatMap(({ id, name }) => (left.has(id) ? [] : name));
  });
}
