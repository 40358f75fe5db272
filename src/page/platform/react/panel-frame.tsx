import { X } from 'lucide-react';
import type { ReactNode } from 'react';
import { IconButton } from '../../ui/icon-button.tsx';
import { useAction } from './actions.tsx';
import styles from './panel-frame.module.css';

export interface PanelFrameProps {
  readonly title: ReactNode;
  /** Beside the title: a hint, tabs or a search field. */
  readonly head?: ReactNode;
  /** The head takes the place of the title, which only screen readers get. */
  readonly headOnly?: boolean;
  readonly footer?: ReactNode;
  /** They scroll, unless they shrink and scroll by themselves. */
  readonly children: ReactNode;
}

/** Title, close button and footer, which all panels have in the same places. */
export function PanelFrame({
  title,
  head,
  headOnly,
  footer,
  children,
}: PanelFrameProps): ReactNode {
  const close = useAction('close-panel');
  return (
    <div className={styles['frame']}>
      <div className={styles['head']} data-head-only={headOnly || undefined}>
        <h2>{title}</h2>
        <div className={styles['beside']}>{head}</div>
        <IconButton icon={X} label={close.label} className={styles['close']} onClick={close.run} />
      </div>
      <div className={styles['body']} data-region-start tabIndex={-1}>
        {children}
      </div>
      {footer !== undefined && <div className={styles['footer']}>{footer}</div>}
    </div>
  );
}
