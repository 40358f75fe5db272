import { ChevronRight } from 'lucide-react';
import { useId, useState, type ReactElement, type ReactNode } from 'react';
import { cx } from './cx.ts';
import styles from './panel.module.css';

export interface PanelProps {
  title: string;
  /** A count or mark after the title. */
  badge?: ReactNode;
  /** Controls at the end of the title row. */
  actions?: ReactNode;
  /** Whether the title opens and closes the panel. */
  collapsible?: boolean | undefined;
  /** Controls the panel from outside. Otherwise it keeps its own state and is open at first. */
  open?: boolean | undefined;
  onOpenChange?: ((open: boolean) => void) | undefined;
  /** Level of the heading in the page's outline. */
  level?: 2 | 3 | 4 | undefined;
  /** No padding around the content. */
  flush?: boolean | undefined;
  className?: string | undefined;
  testId?: string | undefined;
  children: ReactNode;
}

/** A section of a sidebar with a title. */
export function Panel({
  title,
  badge,
  actions,
  collapsible = false,
  open,
  onOpenChange,
  level = 2,
  flush = false,
  className,
  testId,
  children,
}: PanelProps): ReactElement {
  const id = useId();
  const [ownOpen, setOwnOpen] = useState(true);
  const shown = !collapsible || (open ?? ownOpen);
  const toggle = (): void => {
    setOwnOpen(!shown);
    onOpenChange?.(!shown);
  };
  const Heading = `h${level}` as const;
  const text = (
    <>
      <span className={styles['text']}>{title}</span>
      {badge}
    </>
  );
  return (
    <div className={cx(styles['panel'], className)} data-testid={testId}>
      <div className={styles['head']}>
        <Heading className={styles['title']}>
          {collapsible ? (
            <button
              type="button"
              className={styles['toggle']}
              aria-expanded={shown}
              aria-controls={`${id}-body`}
              onClick={toggle}
            >
              <ChevronRight size={14} className={styles['chevron']} aria-hidden />
              {text}
            </button>
          ) : (
            text
          )}
        </Heading>
        {actions !== undefined && <div className={styles['actions']}>{actions}</div>}
      </div>
      <div
        id={`${id}-body`}
        className={cx(styles['body'], flush && styles['flush'])}
        hidden={!shown}
      >
        {shown && children}
      </div>
    </div>
  );
}
