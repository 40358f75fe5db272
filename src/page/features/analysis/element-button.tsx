import type { ReactNode } from 'react';
import { cx } from '../../ui/cx.ts';
import styles from './analysis.module.css';
import { usePointing } from './use-pointing.ts';

export interface ElementButtonProps {
  /** Ids of elements, or of parts that can fail separately. */
  readonly ids: readonly string[];
  readonly className?: string | undefined;
  readonly children: ReactNode;
}

/** A button that represents elements. Hover highlights them, a click selects and shows them. */
export function ElementButton({ ids, className, children }: ElementButtonProps): ReactNode {
  const { handlers, show, gone } = usePointing(ids);
  return (
    <button
      type="button"
      className={cx(styles['element'], className)}
      aria-disabled={gone || undefined}
      onClick={show}
      {...handlers}
    >
      {children}
    </button>
  );
}
