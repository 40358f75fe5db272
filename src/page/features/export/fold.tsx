import { ChevronRight } from 'lucide-react';
import type { ReactNode } from 'react';
import styles from './export.module.css';

interface FoldProps {
  readonly name: string;
  /** Describes the content while the fold is closed. */
  readonly summary: string;
  readonly children: ReactNode;
}

/** A part of Export that is closed at first. It scrolls into view when it opens. */
export function Fold({ name, summary, children }: FoldProps): ReactNode {
  return (
    <details
      className={styles['fold']}
      onToggle={({ currentTarget }) => currentTarget.scrollIntoView({ block: 'nearest' })}
    >
      <summary>
        <ChevronRight size={14} aria-hidden />
        {name}
        <span>{summary}</span>
      </summary>
      {children}
    </details>
  );
}
