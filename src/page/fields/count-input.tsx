import type { ReactElement } from 'react';
import type { Message } from '../../design/model/message.ts';
import { useTextDraft } from './draft.ts';
import { readTypedNumber } from './typed-number.ts';

interface CountInputProps {
  readonly label: string;
  readonly value: number;
  readonly most: number;
  /** The reason to give for anything but a whole number from 1 to `most`. */
  readonly refusal: Message;
  readonly write: (count: number) => void;
  readonly onFocus?: () => void;
  /** Called after Enter or Escape has ended the edit. */
  readonly onKeyEnd?: () => void;
}

/** A small field for a count, without a visible label. A refusal shows as a toast. */
export function CountInput(props: CountInputProps): ReactElement {
  const { label, value, most, refusal, write, onFocus, onKeyEnd } = props;
  const draft = useTextDraft({
    label,
    stored: String(value),
    refusesInToast: true,
    write: (text) => {
      const count = readTypedNumber(text, {}).number ?? 0;
      if (!Number.isInteger(count) || count < 1 || count > most) return refusal;
      if (count !== value) write(count);
      return undefined;
    },
    onEnd: onKeyEnd && ((byKey) => byKey && onKeyEnd()),
  });
  return (
    <input
      {...draft.inputProps}
      aria-label={label}
      title={label}
      inputMode="numeric"
      autoComplete="off"
      onFocus={({ target }) => {
        target.select();
        onFocus?.();
      }}
    />
  );
}
