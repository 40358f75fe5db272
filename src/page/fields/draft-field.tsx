import type { KeyboardEvent, ReactElement } from 'react';
import { localizedTexts, message } from '../../design/model/message.ts';
import { isComposing } from '../ui/key-press.ts';
import { TextField, type TextFieldProps } from '../ui/text-field.tsx';
import { useTextDraft, type DraftOptions } from './draft.ts';
import { useText } from '../platform/react/workspace.tsx';

const texts = localizedTexts({
  overtaken:
    'This value was changed elsewhere to “{value}”. Press Enter to overwrite it, or Escape to keep it.',
});

export const nameNeeded = message({ en: 'Enter a name.' });

export interface DraftFieldProps
  extends Omit<TextFieldProps, 'onChange' | 'inputProps'>, Pick<DraftOptions, 'write' | 'onEnd'> {
  /** Returns the text after an arrow key, or undefined for a key that does not change the text. */
  readonly stepped?: (text: string, event: KeyboardEvent) => string | undefined;
}

/** A labelled text field that writes its text once, when the user has finished. */
export function DraftField(props: DraftFieldProps): ReactElement {
  const { write, onEnd, stepped, value, error, hint, ...rest } = props;
  const { say } = useText();
  const draft = useTextDraft({
    label: rest.label,
    stored: value,
    // An empty field can stand for differing values, which an empty draft must not erase.
    write: (text) => (text === '' && value === '' ? undefined : write(text)),
    onEnd,
  });
  const shown = draft.inputProps.value;
  return (
    <TextField
      {...rest}
      value={shown}
      error={draft.problem ? say(draft.problem) : error}
      hint={draft.isOvertaken ? say(message(texts.overtaken, { value })) : hint}
      inputProps={{
        ...draft.inputProps,
        onKeyDown: (event) => {
          const next = isComposing(event.nativeEvent) ? undefined : stepped?.(shown, event);
          if (next === undefined) return draft.inputProps.onKeyDown(event);
          event.preventDefault();
          draft.change(next, event.currentTarget);
        },
        // Commits on release, so that a held arrow key is one edit.
        onKeyUp: (event) => stepped?.(shown, event) !== undefined && draft.commit(),
      }}
    />
  );
}
