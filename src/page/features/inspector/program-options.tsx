import { Plus, Trash2 } from 'lucide-react';
import { useState, type ReactElement } from 'react';
import { message } from '../../../design/model/message.ts';
import type { ProgramOption } from '../../../design/model/topology.ts';
import type { WriteResult } from '../../fields/draft.ts';
import { useRowKeys } from '../../fields/use-row-keys.ts';
import { useTexts } from '../../platform/react/use-texts.ts';
import type { ExplainedDiagnostic } from '../../store/assessment.ts';
import { Button } from '../../ui/button.tsx';
import { IconButton } from '../../ui/icon-button.tsx';
import { TextProperty } from './fields.tsx';
import styles from './inspector.module.css';
import { ProblemTexts } from './parts.tsx';
import { texts } from './texts.ts';

export interface ProgramOptionsProps {
  readonly label: string;
  readonly hint?: string | undefined;
  readonly value: readonly ProgramOption[];
  readonly diagnostics?: readonly ExplainedDiagnostic[] | undefined;
  readonly write: (next: ProgramOption[]) => WriteResult;
}

const notAName = message({ en: 'Use lower-case letters, digits and dashes, e.g. snapshot-count.' });

/** Flags of a program by name and value, one row each. A new row is stored when it has a name. */
export function ProgramOptions(props: ProgramOptionsProps): ReactElement {
  const t = useTexts(texts);
  const { value, write } = props;
  const [adding, setAdding] = useState(false);
  const rows = adding ? [...value, { name: '', value: '' }] : value;
  const keys = useRowKeys(rows);
  const change = (at: number, next: ProgramOption): WriteResult => {
    // Also takes `--name=value`, as pasted from a command line.
    const [, name, text = next.value] = /^-*([a-z][a-z0-9-]*)(?:=(.*))?$/.exec(next.name) ?? [];
    if (name === undefined) return notAName;
    const problem = write(value.toSpliced(at, 1, { ...next, name, value: text }));
    if (problem === undefined && at === value.length) setAdding(false);
    return problem;
  };
  const remove = (at: number): void => {
    if (at === value.length) setAdding(false);
    else void write(value.toSpliced(at, 1));
  };
  return (
    <fieldset className={styles['group']}>
      <legend className={styles['label']}>{props.label}</legend>
      {props.hint !== undefined && <p className={styles['fact']}>{props.hint}</p>}
      {rows.map((option, at) => (
        <div key={keys[at]} className={styles['row']}>
          <div className={styles['rowFields']}>
            <TextProperty
              label={t('fields.optionName')}
              mono
              // oxlint-disable-next-line jsx-a11y/no-autofocus -- the user has just added this row
              autoFocus={at === value.length}
              value={option.name}
              write={(name) => change(at, { ...option, name })}
            />
            {at < value.length && (
              <TextProperty
                label={t('fields.optionValue')}
                mono
                value={option.value}
                write={(text) => change(at, { ...option, value: text })}
              />
            )}
          </div>
          <IconButton
            icon={Trash2}
            size="s"
            label={t('removeValue', { value: option.name })}
            onClick={() => remove(at)}
          />
        </div>
      ))}
      <ProblemTexts diagnostics={props.diagnostics ?? []} />
      <div>
        <Button size="s" icon={Plus} disabled={adding} onClick={() => setAdding(true)}>
          {t('addOption')}
        </Button>
      </div>
    </fieldset>
  );
}
