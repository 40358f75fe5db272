import { useRef, type KeyboardEvent, type ReactElement, type ReactNode } from 'react';
import { cx } from './cx.ts';
import { isShown } from './is-shown.ts';
import styles from './toolbar.module.css';

const FOCUSABLE = 'button:not(:disabled), a[href], [role="radio"], [role="combobox"]';

export interface ToolbarProps {
  /** Accessible name. */
  label: string;
  orientation?: 'horizontal' | 'vertical' | undefined;
  className?: string | undefined;
  children: ReactNode;
}

/**
 * A row of controls. Besides Tab, the arrow keys, Home and End move between its buttons. Text
 * fields inside keep their own keys.
 */
export function Toolbar({
  label,
  orientation = 'horizontal',
  className,
  children,
}: ToolbarProps): ReactElement {
  const root = useRef<HTMLDivElement>(null);
  const moveFocusByKey = (event: KeyboardEvent): void => {
    if (event.defaultPrevented || !(event.target instanceof HTMLButtonElement)) return;
    const [back, on] =
      orientation === 'horizontal' ? ['ArrowLeft', 'ArrowRight'] : ['ArrowUp', 'ArrowDown'];
    const stops = [...(root.current?.querySelectorAll<HTMLElement>(FOCUSABLE) ?? [])].filter(
      isShown,
    );
    const at = stops.indexOf(event.target);
    if (at < 0) return;
    const next = { [back]: at - 1, [on]: at + 1, Home: 0, End: stops.length - 1 }[event.key];
    const stop = next === undefined ? undefined : stops.at(next % stops.length);
    if (!stop) return;
    event.preventDefault();
    stop.focus();
  };
  return (
    <div
      ref={root}
      role="toolbar"
      tabIndex={-1}
      aria-label={label}
      aria-orientation={orientation}
      className={cx(styles['toolbar'], orientation === 'vertical' && styles['vertical'], className)}
      onKeyDown={moveFocusByKey}
    >
      {children}
    </div>
  );
}
