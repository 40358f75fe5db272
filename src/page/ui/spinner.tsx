import { LoaderCircle } from 'lucide-react';
import type { ReactElement } from 'react';
import styles from './spinner.module.css';
import { VisuallyHidden } from './visually-hidden.tsx';

export interface SpinnerProps {
  /** What the user is waiting for. */
  label: string;
  /** Shows the label next to the icon. Otherwise only screen readers get it. */
  showLabel?: boolean | undefined;
  size?: number | undefined;
}

/** Shows that work of unknown length is in progress. */
export function Spinner({ label, showLabel = false, size = 16 }: SpinnerProps): ReactElement {
  return (
    <output className={styles['spinner']}>
      <LoaderCircle size={size} className={styles['turning'] ?? ''} aria-hidden />
      {showLabel ? label : <VisuallyHidden>{label}</VisuallyHidden>}
    </output>
  );
}
