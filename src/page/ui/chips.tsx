import { RadioGroup } from 'radix-ui';
import type { ReactElement, ReactNode } from 'react';
import styles from './chips.module.css';

/** Lays out chips in rows that wrap. */
export function Chips({ children }: { children: ReactNode }): ReactElement {
  return <div className={styles['chips']}>{children}</div>;
}

export interface ChipProps {
  label: string;
  pressed: boolean;
  onChange: (pressed: boolean) => void;
}

/** A rounded button that is on or off. */
export function Chip({ label, pressed, onChange }: ChipProps): ReactElement {
  return (
    <button
      type="button"
      className={styles['chip']}
      aria-pressed={pressed}
      onClick={() => onChange(!pressed)}
    >
      {label}
    </button>
  );
}

export interface ChoiceChipsProps<T extends string> {
  /** Accessible name of the group. */
  label: string;
  choices: readonly { readonly value: T; readonly label: string }[];
  /** Null if none of them is chosen. */
  value: T | null;
  onChange: (value: T) => void;
}

/** Chips of which one is on. For screen readers, they are a radio group. */
export function ChoiceChips<T extends string>(props: ChoiceChipsProps<T>): ReactElement {
  const { label, choices, value, onChange } = props;
  return (
    <RadioGroup.Root
      className={styles['chips']}
      aria-label={label}
      value={value}
      onValueChange={(next) => {
        const choice = choices.find((each) => each.value === next);
        if (choice !== undefined) onChange(choice.value);
      }}
    >
      {choices.map((choice) => (
        <RadioGroup.Item key={choice.value} value={choice.value} className={styles['chip']}>
          {choice.label}
        </RadioGroup.Item>
      ))}
    </RadioGroup.Root>
  );
}
