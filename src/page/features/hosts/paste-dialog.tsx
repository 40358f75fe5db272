import { useDeferredValue, useMemo, useState, type ReactElement } from 'react';
import { applyCommand } from '../../../design/commands/apply.ts';
import type { Command } from '../../../design/commands/command.ts';
import { commandLabel } from '../../../design/commands/describe-command.ts';
import { planTable } from '../../../design/commands/table/plan-table.ts';
import type { ColumnFields } from '../../../design/commands/table/column-fields.ts';
import { isOwnTable, readTable } from '../../../design/commands/table/read-table.ts';
import { pastedRoots } from '../../../design/commands/parts/plan-paste.ts';
import { blankTopology } from '../../../design/model/blank-topology.ts';
import type { Topology } from '../../../design/model/topology.ts';
import { writeDocument } from '../../../design/persistence/write-document.ts';
import { useDocument, useSession, useText, useWorkspace } from '../../platform/react/workspace.tsx';
import { useTexts } from '../../platform/react/use-texts.ts';
import { announce } from '../../ui/announce.ts';
import { Button } from '../../ui/button.tsx';
import { Checkbox } from '../../ui/checkbox.tsx';
import { Dialog } from '../../ui/dialog.tsx';
import { Failure } from '../../ui/failure.tsx';
import { SeverityIcon } from '../../ui/severity-icon.tsx';
import { TextField } from '../../ui/text-field.tsx';
import { useListUse } from './list-use.tsx';
import { PastePreview } from './paste-preview.tsx';
import styles from './paste.module.css';
import { texts } from './texts.ts';
import { dialogData } from '../../store/open-dialog.ts';

/** Imports spreadsheet rows. Previews the effect of each row and applies all as one undo step. */
export function PasteDialog(): ReactElement {
  const t = useTexts(texts);
  const { say } = useText();
  const { document, session } = useWorkspace();
  const topology = useDocument((state) => state.topology);
  // Empty if the dialog should ask for the rows.
  const pasted = useSession(({ dialog }) => dialogData(dialog, 'paste-rows')?.text) ?? '';
  const onClose = (): void => session.getState().set({ dialog: null });
  const [text, setText] = useState(pasted);
  const deferred = useDeferredValue(text);
  /** The user's choice of columns for the current text. */
  const [choice, setChoice] = useState<{ text: string; fields: ColumnFields } | null>(null);
  /** Whether an empty cell repeats the value above it, as merged cells do. */
  const [merged, setMerged] = useState(true);
  const [refused, setRefused] = useState<string | undefined>(undefined);

  const reading = useMemo(() => readTable(deferred), [deferred]);
  const table = reading.ok ? reading.table : undefined;
  const fields = choice?.text === deferred ? choice.fields : table?.fields;
  const planOn = useMemo(
    () =>
      table === undefined || fields === undefined
        ? undefined
        : (on: Topology) => planTable(on, table.rows, fields, merged && !isOwnTable(table)),
    [table, fields, merged],
  );
  const { plan, isNaming, choice: use } = useListUse(topology, planOn);
  const wrong = plan?.rows.filter(({ change }) => change === 'wrong').length ?? 0;
  const taken = plan?.rows.filter(({ commands }) => commands.length > 0).length ?? 0;
  const problem =
    refused ??
    (reading.ok
      ? plan?.problem && say(plan.problem)
      : deferred.trim() === ''
        ? undefined
        : say(reading.message));

  /** Rows on an empty canvas are a new design, which must be that of an imported file. */
  const asImported = async (edits: Command): Promise<Command | undefined> => {
    const edited = isBlank(topology) ? applyCommand(topology, edits) : undefined;
    if (edited?.ok !== true || !table || !fields || !plan) return undefined;
    const { designOfRows } = await import('../../../import/open/rows-design.ts');
    const design = await designOfRows(table.rows, fields, plan.rows, edited.topology);
    const label = commandLabel(topology, edits);
    const { metadata } = topology;
    return design && { type: 'restore-version', label, topology: { ...design, metadata } };
  };
  const apply = async (): Promise<void> => {
    if (plan?.command === undefined) return;
    const command = (await asImported(plan.command)) ?? plan.command;
    const { topology: before, dispatch } = document.getState();
    // A second click, or the end of the dialog, can come while the import loads.
    if (before !== topology || session.getState().dialog?.id !== 'paste-rows') return;
    const result = dispatch(command);
    if (!result.ok) {
      setRefused(say(result.reason));
      return;
    }
    const made = pastedRoots(before, result.topology);
    const { select, requestView } = session.getState();
    // Selecting a whole design would only open a form for all its zones.
    if (before.hosts.length === 0 || isNaming) requestView('fit');
    else if (made.length > 0) {
      select(made);
      requestView('reveal', made);
    }
    announce(t('paste.done', { count: taken }));
    onClose();
  };
  return (
    <Dialog
      size="xl"
      onClose={onClose}
      title={t('paste.title')}
      description={t('paste.description')}
      footer={
        <>
          <output className={styles['summary']}>
            {plan !== undefined && plan.problem === undefined && (
              <>
                {t('paste.counts', {
                  add: plan.rows.filter(({ change }) => change === 'add').length,
                  change: plan.rows.filter(({ change }) => change === 'change').length,
                  same: plan.rows.filter(({ change }) => change === 'same').length,
                })}
                {wrong > 0 && (
                  <span className={styles['wrongCount']}>
                    <SeverityIcon severity="error" size={13} />
                    {t('paste.leftOut', { count: wrong })}
                  </span>
                )}
              </>
            )}
          </output>
          <Button onClick={onClose}>{t('paste.cancel')}</Button>
          <Button
            variant="primary"
            disabled={plan?.command === undefined}
            onClick={() => void apply()}
          >
            {taken === 0 ? t('paste.applyNone') : t('paste.apply', { count: taken })}
          </Button>
        </>
      }
    >
      <div className={styles['layout']}>
        <TextField
          label={t('paste.text')}
          hint={t('paste.hint')}
          rows={pasted === '' ? 6 : 3}
          mono
          value={text}
          onChange={(next) => {
            setText(next);
            setRefused(undefined);
          }}
        />
        {problem !== undefined && <Failure>{problem}</Failure>}
        {use}
        {(!merged ||
          plan?.rows.some(({ above = {} }) => Object.keys(above).length > 0) === true) && (
          <Checkbox label={t('paste.merged')} checked={merged} onChange={setMerged} />
        )}
        {table !== undefined && fields !== undefined && (
          <PastePreview
            table={table}
            fields={fields}
            planned={plan?.rows ?? []}
            onFields={(next) => setChoice({ text: deferred, fields: next })}
          />
        )}
      </div>
    </Dialog>
  );
}

/** Whether a design has nothing but its name that rows could replace. */
function isBlank(topology: Topology): boolean {
  const blank = { ...blankTopology(), metadata: topology.metadata };
  return writeDocument(topology) === writeDocument(blank);
}
