import { X } from 'lucide-react';
import { createContext, use, type ReactNode } from 'react';
import { IconButton } from './icon-button.tsx';
import styles from './panel-frame.module.css';

/** The label and handler of the close button in `PanelFrame`. */
export const PanelClose = createContext<{
  readonly label: string;
  readonly run: () => void;
} | null>(null);

export interface PanelFrameProps {
  readonly title: ReactNode;
  /** Beside the title: a hint, tabs or a search field. */
  readonly head?: ReactNode;
  /** Shows `head` instead of the title, which remains for screen readers. */
  readonly headOnly?: boolean;
  readonly footer?: ReactNode;
  /**
   * The panel's content. The frame scrolls it, unless it shrinks to fit and has its own scrolling.
   */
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
  const close = use(PanelClose);
  return (
    <div className={styles['frame']}>
      <div className={styles['head']} data-head-only={headOnly || undefined}>
        <h2>{title}</h2>
        <div className={styles['beside']}>{head}</div>
        {close && (
          <IconButton
            icon={X}
            label={close.label}
            className={styles['close']}
            onClick={close.run}
          />
        )}
      </div>
      <div className={styles['body']} data-region-start tabIndex={-1}>
        {children}
      </div>
      {footer !== undefined && <div className={styles['footer']}>{footer}</div>}
    </div>
  );
}
