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
  /** The finished share of the work, from 0 to 1. Shown as a percentage after the label. */
  share?: number | null;
}

/** Shows that work is in progress. */
export function Spinner({
  label,
  showLabel = false,
  size = 16,
  share = null,
}: SpinnerProps): ReactElement {
  const text = share === null ? label : `${label} ${Math.floor(share * 100)}%`;
  return (
    <output className={styles['spinner']}>
      <LoaderCircle size={size} className={styles['turning'] ?? ''} aria-hidden />
      {showLabel ? text : <VisuallyHidden>{text}</VisuallyHidden>}
    </output>
  );
}
