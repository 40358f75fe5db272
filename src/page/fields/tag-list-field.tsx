import { X } from 'lucide-react';
import {
  useRef,
  useState,
  type ClipboardEvent,
  type KeyboardEvent,
  type ReactElement,
} from 'react';
import { verbatim } from '../../design/model/message.ts';
import { cx } from '../ui/cx.ts';
import fieldStyles from '../ui/field.module.css';
import { Field, type FieldText } from '../ui/field.tsx';
import { isComposing } from '../ui/key-press.ts';
import { useTextDraft, type WriteResult } from './draft.ts';
import styles from './tag-list-field.module.css';
import { useSessionCommands, useText } from '../platform/react/workspace.tsx';

export interface TagListFieldProps extends FieldText {
  values: readonly string[];
  /** Gets the whole new list, and those of its values that the user has just typed. */
  write: (values: readonly string[], typed: readonly string[]) => WriteResult;
  /** Returns the error of a value, or undefined if it is valid. A typed value with one is refused. */
  errorOf: (value: string) => string | undefined;
  /** Returns a short note, shown in a lighter colour after a value. */
  noteOf?: ((value: string) => string | undefined) | undefined;
  /** Accessible name of the button that removes a value. */
  removeLabel: (value: string) => string;
  placeholder?: string | undefined;
  /** Whether a value can contain spaces, as a name does. */
  hasSpaces?: boolean | undefined;
  mono?: boolean | undefined;
  disabled?: boolean | undefined;
  testId?: string | undefined;
}

/** Splits a text into values at commas and semicolons, and at spaces unless values have them. */
function splitValues(text: string, hasSpaces: boolean): string[] {
  const parts = text.split(hasSpaces ? /[\n\t,;，；、]/u : /[\s,;，；、]/u);
  return parts.map((part) => part.trim()).filter((part) => part !== '');
}

/**
 * A field for a list of short texts, such as addresses. Enter, paste and leaving the
 * field add all typed values in one edit. Backspace in the empty field edits the last value,
 * which stays in the design until the commit.
 */
export function TagListField({
  label,
  labelNote,
  hint,
  error,
  layout,
  values: stored,
  write,
  errorOf,
  noteOf,
  removeLabel,
  placeholder,
  hasSpaces = false,
  mono = false,
  disabled = false,
  testId,
}: TagListFieldProps): ReactElement {
  const { say } = useText();
  const { notify } = useSessionCommands();
  const input = useRef<HTMLInputElement>(null);
  /** The stored value that Backspace has turned into the draft. */
  const [edited, setEdited] = useState<string>();
  const draft = useTextDraft({
    label,
    stored: '',
    write: (written): WriteResult => {
      const typed = splitValues(written, hasSpaces);
      const wrong = typed.map((each) => errorOf(each)).find(Boolean);
      if (wrong !== undefined) return verbatim(wrong);
      const isSame = typed.length === 0 && values.length === stored.length;
      return isSame ? undefined : write([...values, ...typed], typed);
    },
  });
  const text = draft.typed ?? '';
  const editedAt =
    draft.typed === undefined || edited === undefined ? -1 : stored.lastIndexOf(edited);
  const values = stored.filter((_, at) => at !== editedAt);
  const errors = values.map((value) => errorOf(value));
  const itemErrors = [...new Set(errors.filter((each) => each !== undefined))].join('\n');

  const remove = (value: string): void => {
    const refusal = write(stored.toSpliced(stored.indexOf(value), 1), []);
    if (refusal !== undefined) notify('warning', refusal);
    input.current?.focus();
  };
  const change = (next: string, target: HTMLInputElement): void => {
    if (draft.typed === undefined) setEdited(undefined);
    draft.change(next, target);
  };
  const handleKeyDown = (event: KeyboardEvent<HTMLInputElement>): void => {
    if (isComposing(event.nativeEvent)) return;
    const last = values.at(-1);
    if (event.key === 'Backspace' && text === '' && last !== undefined) {
      event.preventDefault();
      if (!draft.commit()) return;
      setEdited(last);
      draft.change(last, event.currentTarget);
    } else draft.inputProps.onKeyDown(event);
  };
  const paste = (event: ClipboardEvent<HTMLInputElement>): void => {
    const pasted = splitValues(event.clipboardData.getData('text'), hasSpaces);
    if (pasted.length < 2) return;
    event.preventDefault();
    const { selectionStart, selectionEnd } = event.currentTarget;
    const next = `${text.slice(0, selectionStart ?? 0)}${pasted.join(hasSpaces ? ', ' : ' ')}${text.slice(selectionEnd ?? 0)}`;
    change(next, event.currentTarget);
    draft.commit();
  };

  return (
    <Field
      label={label}
      labelNote={labelNote}
      hint={hint}
      error={draft.problem ? say(draft.problem) : (error ?? itemErrors)}
      layout={layout}
    >
      {(control) => (
        <div
          className={cx(
            fieldStyles['input'],
            styles['box'],
            control['aria-invalid'] && fieldStyles['invalid'],
          )}
          role="presentation"
          onPointerDown={(event) => {
            if (event.target !== event.currentTarget) return;
            event.preventDefault();
            input.current?.focus();
          }}
        >
          <ul className={styles['tags']} aria-label={label}>
            {values.map((value, index) => (
              <li
                // Values can be equal while the user corrects them, so only the index identifies
                // them.
                // oxlint-disable-next-line react/no-array-index-key
                key={index}
                className={cx(styles['tag'], errors[index] !== undefined && styles['wrong'])}
                title={errors[index]}
              >
                <span className={cx(styles['text'], mono && styles['mono'])}>{value}</span>
                {noteOf?.(value) !== undefined && (
                  <span className={styles['note']}>{noteOf(value)}</span>
                )}
                <button
                  type="button"
                  className={styles['remove']}
                  aria-label={removeLabel(value)}
                  disabled={disabled}
                  onClick={() => remove(value)}
                >
                  <X size={12} aria-hidden />
                </button>
              </li>
            ))}
          </ul>
          <input
            {...control}
            {...draft.inputProps}
            ref={input}
            type="text"
            className={cx(styles['input'], mono && styles['mono'])}
            placeholder={values.length === 0 ? placeholder : undefined}
            disabled={disabled}
            spellCheck={false}
            autoCapitalize="off"
            autoComplete="off"
            data-testid={testId}
            onChange={({ target }) => change(target.value, target)}
            onKeyDown={handleKeyDown}
            onPaste={paste}
          />
        </div>
      )}
    </Field>
  );
}
