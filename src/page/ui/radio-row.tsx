import type { ReactElement, ReactNode } from 'react';
import { cx } from './cx.ts';
import styles from './radio-row.module.css';

export interface RadioRowProps {
  /** Name of the group. Only one row of a group can be selected. */
  name: string;
  checked: boolean;
  onChoose: () => void;
  children: ReactNode;
}

/** A radio button whose label can have several lines. */
export function RadioRow({ name, checked, onChoose, children }: RadioRowProps): ReactElement {
  return (
    <label className={cx(styles['row'], checked && styles['checked'])}>
      <input type="radio" name={name} checked={checked} onChange={onChoose} />
      {children}
    </label>
  );
}
