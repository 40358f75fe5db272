import { useId, useState, type KeyboardEvent, type ReactElement } from 'react';
import type { Message } from '../../../design/model/message.ts';
import { limits } from '../../../design/model/topology.ts';
import { useText, useTopologyIndex } from '../../platform/react/workspace.tsx';
import { useTexts } from '../../platform/react/use-texts.ts';
import { cx } from '../../ui/cx.ts';
import { KEEPS_ESCAPE } from '../../ui/editing-target.ts';
import type { CellEditor } from './cells.ts';
import styles from './outline.module.css';
import { texts } from './texts.ts';

/** Where the focus goes after a cell was edited. */
export type Leaving = 'stay' | 'next' | 'previous' | 'below' | 'above' | 'away';

/** Option for “no location”. Never the id of an element. */
const none = '-';

export interface CellFieldProps {
  readonly label: string;
  readonly editor: CellEditor;
  /**
   * Text that started the edit by typing over the cell. Enter and the arrow keys then move along
   * the column.
   */
  readonly typed: string | undefined;
  /** Writes the value. Returns the reason if it is refused, and then changes nothing. */
  readonly write: (value: string | null) => Message | undefined;
  readonly onDone: (leaving: Leaving) => void;
  /** Shows the error above the field, because there is no room below. */
  readonly above: boolean;
}

/** Edits a cell. Enter and Tab save, Escape cancels. */
export function CellField(props: CellFieldProps): ReactElement {
  const { label, editor, typed, write, onDone, above } = props;
  const t = useTexts(texts);
  const { say } = useText();
  const index = useTopologyIndex();
  const before = editor.value ?? none;
  const [value, setValue] = useState<string>(typed ?? before);
  const [problem, setProblem] = useState<string | undefined>(undefined);
  const problemId = useId();

  const commit = (): boolean => {
    if (value === before) return true;
    const refused = write(editor.type === 'place' && value === none ? null : value);
    setProblem(refused === undefined ? undefined : say(refused));
    return refused === undefined;
  };
  const press = (event: KeyboardEvent): void => {
    event.stopPropagation();
    if (event.nativeEvent.isComposing) return;
    const leaving = leavingBy(event, typed !== undefined);
    if (leaving !== undefined) {
      event.preventDefault();
      if (commit()) onDone(leaving);
    } else if (event.key === 'Escape') {
      event.preventDefault();
      onDone('stay');
    }
  };
  const shared = {
    ...KEEPS_ESCAPE,
    // The field replaces the cell that had the focus.
    autoFocus: true,
    className: styles['field'],
    'aria-label': label,
    'aria-invalid': problem !== undefined,
    'aria-describedby': problem === undefined ? undefined : problemId,
    value,
    onKeyDown: press,
    // An invalid value is discarded when the field loses the focus.
    onBlur: () => {
      commit();
      onDone('away');
    },
  };
  const change = (next: string): void => {
    setValue(next);
    setProblem(undefined);
  };
  return (
    <>
      {editor.type === 'text' ? (
        <input
          {...shared}
          type="text"
          maxLength={limits.name}
          spellCheck={false}
          autoComplete="off"
          onFocus={({ target }) => {
            if (typed === undefined) target.select();
            else target.setSelectionRange(value.length, value.length);
          }}
          onChange={(event) => change(event.target.value)}
        />
      ) : (
        <select {...shared} onChange={(event) => change(event.target.value)}>
          {editor.value !== null && index.components.has(editor.value) ? null : (
            <option value={none}>{t('noPlace')}</option>
          )}
          {editor.places().map((id) => (
            <option key={id} value={id}>
              {(index.domains.get(id) ?? index.hosts.get(id))?.name}
            </option>
          ))}
        </select>
      )}
      {problem !== undefined && (
        <span
          id={problemId}
          role="alert"
          className={cx(styles['problem'], above && styles['above'])}
        >
          {problem}
        </span>
      )}
    </>
  );
}

function leavingBy({ key, shiftKey }: KeyboardEvent, typedOver: boolean): Leaving | undefined {
  if (key === 'Tab') return shiftKey ? 'previous' : 'next';
  if (!typedOver) return key === 'Enter' ? 'stay' : undefined;
  if (key === 'ArrowUp') return 'above';
  return key === 'Enter' || key === 'ArrowDown' ? 'below' : undefined;
}
