import type { ReactElement, Ref } from 'react';
import { cx } from './cx.ts';
import styles from './search-field.module.css';

export interface SearchFieldProps {
  /** Accessible name and placeholder. */
  label: string;
  value: string;
  onChange: (value: string) => void;
  /** A class with which the parent sets the field's position and width. */
  className?: string | undefined;
  inputRef?: Ref<HTMLInputElement> | undefined;
}

/** A search field that filters the list below it while the user types. */
export function SearchField(props: SearchFieldProps): ReactElement {
  const { label, value, onChange, className, inputRef } = props;
  return (
    <input
      ref={inputRef}
      className={cx(styles['field'], className)}
      type="search"
      aria-label={label}
      placeholder={label}
      value={value}
      spellCheck={false}
      onChange={(event) => onChange(event.target.value)}
    />
  );
}
