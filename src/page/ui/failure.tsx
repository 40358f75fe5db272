import type { ReactElement, ReactNode } from 'react';
import styles from './failure.module.css';
import { SeverityIcon } from './severity-icon.tsx';

/** An error message with an icon. Screen readers announce it. */
export function Failure({ children }: { children: ReactNode }): ReactElement {
  return (
    <p role="alert" className={styles['failure']}>
      <SeverityIcon severity="error" /> <span>{children}</span>
    </p>
  );
}
